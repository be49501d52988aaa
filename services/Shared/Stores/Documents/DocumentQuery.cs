namespace Broadsheet.Stores.Documents;

/// <summary>
/// Selects the records that meet all conditions. One of them must be on the id or on the first field of an index,
/// unless the query says that it is a scan.
/// </summary>
public sealed record DocumentQuery<T>(params DocumentCondition<T>[] Conditions)
    where T : class, IDocument
{
    /// <summary>The field to sort by. Ties are sorted by ascending id.</summary>
    public DocumentField<T> OrderBy { get; init; } = DocumentFields.GetId<T>();

    public bool IsDescending { get; init; }

    /// <summary>The most records to list, at least 1; null for all that match.</summary>
    public int? Limit { get; init; }

    /// <summary>Whether it may read the whole collection. That suits a small one, or a background job.</summary>
    public bool IsScan { get; init; }

    /// <summary>The query with further conditions.</summary>
    public DocumentQuery<T> And(params DocumentCondition<T>[] more) =>
        this with
        {
            Conditions = [.. Conditions, .. more],
        };
}
