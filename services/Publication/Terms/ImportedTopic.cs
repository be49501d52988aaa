namespace Broadsheet.Publication.Terms;

/// <summary>A topic of an archive. A hidden one is in no page or feed.</summary>
internal sealed record ImportedTopic(string Name, string? Description = null, bool IsHidden = false);
