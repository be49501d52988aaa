namespace Broadsheet.Clients.Audience;

/// <summary>The way in which a column of a list is read.</summary>
/// <param name="Name">Its name in the header; empty without one.</param>
/// <param name="Example">Its first value.</param>
/// <param name="Role">Its role.</param>
/// <param name="Values">The first values of a status column.</param>
public sealed record ListColumn(string Name, string Example, ColumnRole Role, IReadOnlyList<ListValue> Values)
{
    /// <summary>The most columns that are shown, and the most values of each.</summary>
    public const int MaxShown = 100;

    /// <summary>Whether it may record consent, so that somebody must choose its role.</summary>
    public bool IsDoubtful { get; init; }
}
