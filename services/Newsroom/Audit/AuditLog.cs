using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Newsroom.Audit;

/// <summary>Appends to the audit log. Entries are never removed, and keep their actor, act and time.</summary>
internal sealed class AuditLog(DocumentCollection<AuditEntry> entries, TimeProvider time)
{
    /// <summary>Takes the headlines out of the entries about some pages. Actor, act and time stay.</summary>
    public async Task EraseSubjectsAsync(IReadOnlyList<string> urls, CancellationToken cancellation)
    {
        var found = await entries.ListAsync(new(AuditEntry.ByUrl.In(urls)), cancellation);
        foreach (var entry in found.Where(entry => entry.Subject is not null))
            await entries.RedactAsync(entry.Id, known => known with { Subject = null }, cancellation);
        if (found.Count > 0)
            await entries.Journal!.NoteRemovalAsync(AuditEntry.Schema.Name, cancellation);
    }

    /// <summary>Points the entries about a page that is gone to another.</summary>
    public async Task MoveAsync(string from, string to)
    {
        foreach (var entry in await entries.ListAsync(new(AuditEntry.ByUrl.Is(from)), default))
            await entries.ChangeAsync(entry.Id, known => known with { Url = to }, default);
    }

    /// <summary>Adds an entry, unless one with its id is there.</summary>
    public Task RecordOnceAsync(AuditEntry entry) => entries.TryAddAsync(entry, CancellationToken.None);

    /// <summary>Records an act that was done, also if its request is cancelled meanwhile.</summary>
    public Task RecordAsync(Actor actor, string action, string? subject = null, string? url = null)
    {
        var now = time.Now();
        var entry = new AuditEntry(
            Guid.CreateVersion7(now).ToString("N"),
            now,
            actor.Id,
            actor.Name,
            action,
            subject,
            url
        );
        return entries.SetAsync(entry, CancellationToken.None);
    }
}
