namespace Broadsheet.Formats.Archives;

/// <summary>An entry of a menu, with an absolute URL.</summary>
public sealed record ArchiveLink(string Label, string Url);
