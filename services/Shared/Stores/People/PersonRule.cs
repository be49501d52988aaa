using Broadsheet.Hosting.People;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Stores.People;

/// <summary>Says how a collection finds, exports and erases some of a person's records.</summary>
/// <param name="Kind">The people to whom it applies; null for those of whichever service has the collection.</param>
/// <param name="Find">Selects the records.</param>
/// <param name="WrittenAt">The time of a record. A repeated erasure spares those that are newer than itself.</param>
/// <param name="Export">A record as the person may see it, without secrets.</param>
public sealed record PersonRule<T>(
    PersonKind? Kind,
    Func<DataSubject, DocumentQuery<T>> Find,
    Func<T, DateTimeOffset> WrittenAt,
    Func<T, object> Export
)
    where T : class, IDocument
{
    /// <summary>A further test of the selected records, which no query can express.</summary>
    public Func<T, DataSubject, bool> Matches { get; init; } = (_, _) => true;

    /// <summary>Gets a record and the time of the erasure, and returns what stays. Without it, nothing does.</summary>
    public Func<T, DateTimeOffset, T>? Anonymise { get; init; }

    /// <summary>
    /// Gets a record, the person's new ids and the time, when the address changes or two accounts are merged. Without
    /// it, the record stays with the old address, which is then erased.
    /// </summary>
    public Func<T, DataSubject, DateTimeOffset, T>? Transfer { get; init; }
}
