namespace Broadsheet.Publication.Terms;

/// <summary>An author of an archive. The photograph may be any picture; one that cannot be read is left out.</summary>
internal sealed record ImportedAuthor(string Name, string? About = null, string? Role = null, byte[]? Photo = null);
