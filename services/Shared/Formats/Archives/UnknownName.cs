namespace Broadsheet.Formats.Archives;

/// <summary>
/// A shortcode, block, field or term that holds a post for review until somebody declares it harmless.
/// </summary>
/// <param name="Name">The name for <see cref="ArchiveOptions.HarmlessNames"/>.</param>
/// <param name="Sample">
/// The first words that it encloses; null if it encloses none. They may be for members only.
/// </param>
public sealed record UnknownName(string Name, string? Sample);
