namespace Broadsheet.Publication.Library;

/// <summary>The texts that describe a file; null where nothing is known.</summary>
internal sealed record MediaWords
{
    public string? FileName { get; init; }

    public string? Caption { get; init; }

    public string? Credit { get; init; }

    public string? Alt { get; init; }

    public string? Keywords { get; init; }

    public string? Rights { get; init; }

    /// <summary>The part of <see cref="Rights"/> that is the photo's own instructions.</summary>
    public string? Instructions { get; init; }
}
