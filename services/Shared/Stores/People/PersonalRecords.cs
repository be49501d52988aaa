using Broadsheet.Hosting.People;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Stores.People;

/// <summary>Applies the <see cref="PersonRule{T}"/>s of a collection.</summary>
internal sealed class PersonalRecords<T>(DocumentCollection<T> records, SqliteDatabase? sqlite)
    where T : class, IDocument
{
    public async Task<List<object>> ExportAsync(DataSubject subject, CancellationToken cancellation)
    {
        var exported = new SortedDictionary<string, object>(StringComparer.Ordinal);
        foreach (var rule in records.Schema.People)
        foreach (var record in await FindAsync(rule, subject, cancellation))
            exported.TryAdd(record.Id, rule.Export(record));
        return [.. exported.Values];
    }

    public async Task EraseAsync(PersonErasure erasure, CancellationToken cancellation)
    {
        foreach (var rule in records.Schema.People)
        {
            var found = await FindAsync(rule, erasure.Subject, cancellation);
            var due = found.Where(record => !erasure.IsRepeated || rule.WrittenAt(record) <= erasure.Time).ToList();
            if (due.Count == 0)
                continue;

            // Noted on both sides, because a repetition after a crash might find no record.
            await NoteRemovalAsync(cancellation);
            foreach (var some in due.Chunk(64))
                await Task.WhenAll(some.Select(record => EraseAsync(rule, record.Id, erasure.Time, cancellation)));
            await NoteRemovalAsync(cancellation);
            sqlite?.EmptyLog();
        }
    }

    public async Task TransferAsync(DataSubject from, DataSubject to, DateTimeOffset time)
    {
        foreach (var rule in records.Schema.People.Where(rule => rule.Transfer is not null))
        foreach (var record in await FindAsync(rule, from, default))
            await records.ChangeAsync(record.Id, known => rule.Transfer!(known, to, time), default);
    }

    private Task EraseAsync(PersonRule<T> rule, string id, DateTimeOffset time, CancellationToken cancellation) =>
        rule.Anonymise is null
            ? records.RemoveAsync(id, cancellation)
            : records.RedactAsync(id, known => rule.Anonymise(known, time), cancellation);

    // The next backup then writes the part anew, without the earlier states of its records.
    private Task NoteRemovalAsync(CancellationToken cancellation) =>
        records.Journal?.NoteRemovalAsync(records.Schema.Name, cancellation) ?? Task.CompletedTask;

    private async Task<IEnumerable<T>> FindAsync(
        PersonRule<T> rule,
        DataSubject subject,
        CancellationToken cancellation
    )
    {
        if (rule.Kind is not null && rule.Kind != subject.Kind)
            return [];

        var selected = await records.ListAsync(rule.Find(subject), cancellation);
        return selected.Where(record => rule.Matches(record, subject));
    }
}
