using Broadsheet.Stores.Documents;

namespace Broadsheet.Newsroom.Audit;

/// <summary>Selects a page of the audit log, newest first.</summary>
/// <param name="Actor">Id of a person or key.</param>
/// <param name="Action">An action, or the part before its dot, like <c>person</c>.</param>
/// <param name="Before">Id of the last entry of the previous page.</param>
public sealed record AuditFilter(string? Actor, string? Action, string? Before)
{
    internal const int PageSize = 50;

    /// <summary>The entries, and the query string of the next page if there is one.</summary>
    internal async Task<(IReadOnlyList<AuditEntry> Entries, QueryString? Next)> ReadAsync(
        DocumentCollection<AuditEntry> log,
        int limit = PageSize
    )
    {
        var query = new DocumentQuery<AuditEntry>([.. ListConditions()])
        {
            IsDescending = true,
            Limit = limit + 1,
            IsScan = true,
        };
        var entries = await log.ListAsync(query, default);
        if (entries.Count <= limit)
            return (entries, null);
        KeyValuePair<string, string?>[] next =
        [
            new("actor", Actor),
            new("action", Action),
            new("before", entries[^2].Id),
        ];
        return ([.. entries.Take(limit)], QueryString.Create(next.Where(pair => pair.Value is { Length: > 0 })));
    }

    private IEnumerable<DocumentCondition<AuditEntry>> ListConditions()
    {
        if (Actor is { Length: > 0 })
            yield return AuditEntry.ByActorId.Is(Actor);
        if (Before is { Length: > 0 })
            yield return AuditEntry.ById.LessThan(Before);
        if (Action is not { Length: > 0 })
            yield break;
        // The slash is the character after the dot.
        yield return AuditEntry.ByAction.AtLeast(Action);
        yield return AuditEntry.ByAction.LessThan(Action + "/");
    }
}
