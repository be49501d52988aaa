namespace Broadsheet.Formats.Archives;

/// <summary>The kinds of lists that posts belong to.</summary>
public enum ArchiveTermKind
{
    /// <summary>Becomes a section.</summary>
    Category,

    /// <summary>Becomes a topic.</summary>
    Tag,

    Author,
}
