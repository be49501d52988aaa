namespace Broadsheet.Publication.Terms;

/// <summary>A request to merge a section, topic or author into another.</summary>
internal sealed record TermMerge
{
    /// <summary>Id or name of the section, topic or author that stays.</summary>
    public string? Into { get; init; }
}
