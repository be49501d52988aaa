namespace Broadsheet.Publication.Terms;

/// <summary>An order to merge a term into another.</summary>
internal sealed record TermMerge
{
    /// <summary>Id or name of the term that stays.</summary>
    public string? Into { get; init; }
}
