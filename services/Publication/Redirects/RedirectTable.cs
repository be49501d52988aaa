using System.Buffers.Text;
using System.Text;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site;
using Broadsheet.Site.Urls;
using Microsoft.Extensions.Options;

namespace Broadsheet.Publication.Redirects;

/// <summary>Reads and changes single rules of the redirect table.</summary>
internal sealed class RedirectTable(
    SiteRecordStore store,
    RenderingProbe probe,
    SiteRecords replica,
    IOptions<SiteOptions> site,
    TimeProvider time
) : IDisposable
{
    public static readonly Problem TooManyPatterns = new Problem(
        $"A site can have {RedirectPattern.MaxCount:N0} patterns. Delete one first.",
        409
    ).WithCode("limitReached", ("count", RedirectPattern.MaxCount));

    private const string Kind = SiteRecordKinds.Redirect;
    private const int ScanSize = 2_000;

    // A search that takes longer returns what it has, and the place to go on.
    private static readonly TimeSpan MaxSearchTime = TimeSpan.FromSeconds(8);

    private static readonly Problem Missing = new(
        "There is no such redirect. GET /api/site/redirects lists them.",
        404
    );

    private readonly SemaphoreSlim writing = new(1);

    /// <summary>
    /// Runs changes one at a time, so that two rules do not close a loop together. Two processes still can; Rendering
    /// ends such a loop with 404.
    /// </summary>
    public async Task<T> WriteAsync<T>(Func<Task<T>> change, CancellationToken cancellation)
    {
        await writing.WaitAsync(cancellation);
        try
        {
            return await change();
        }
        finally
        {
            writing.Release();
        }
    }

    /// <summary>Lists the rules by their old URLs; with a text, those that have it in either URL.</summary>
    public async Task<Result<RedirectListPage>> ListAsync(
        string? text,
        string? after,
        int limit,
        CancellationToken cancellation
    )
    {
        var position = string.IsNullOrEmpty(after) ? "" : ToKey(after);
        if (position is null || (position is not ("" or ['/', ..]) && !RedirectPattern.IsPattern(position)))
            return Paging.BadCursor;
        text = text?.Trim() ?? "";
        var (found, start, size) = (new List<ListedRedirect>(), time.GetTimestamp(), text is "" ? limit + 1 : ScanSize);
        string[] forms = [text, FormerUrl.ToKey(text) is { Length: > 1 } key ? key : text];
        var isComplete = false;
        while (!isComplete && found.Count <= limit && time.GetElapsedTime(start) < MaxSearchTime)
        {
            // The keys of patterns sort after all others.
            List<SiteRecord> records = [.. await store.ListAsync(Kind, position, size, cancellation)];
            if (records.Count < size)
                records.AddRange(
                    await store.ListAsync(SiteRecordKinds.RedirectPattern, position, size - records.Count, cancellation)
                );
            found.AddRange(records.Where(Matches).Select(Describe));
            (isComplete, position) = (records.Count < size, records.Count > 0 ? records[^1].Key : position);
        }
        var next =
            found.Count > limit ? found[limit - 1].Id
            : isComplete ? null
            : ToId(position);
        return new RedirectListPage(await AddShadowsAsync([.. found.Take(limit)], cancellation), next);

        bool Matches(SiteRecord record) =>
            forms.Any(form => record.Key.Contains(form, StringComparison.OrdinalIgnoreCase))
            || Uri.UnescapeDataString(record.Read<RedirectRule>()!.To)
                .Contains(Uri.UnescapeDataString(text), StringComparison.OrdinalIgnoreCase);
    }

    public async Task<Result<ListedRedirect>> FindAsync(string id, CancellationToken cancellation) =>
        await FindRecordAsync(id, cancellation) is { } record ? await InspectAsync(record, cancellation) : Missing;

    /// <summary>Adds a rule, or replaces the one with an id. <paramref name="version"/> is null for any.</summary>
    public async Task<Result<ListedRedirect>> SaveAsync(
        string? id,
        RedirectRequest request,
        int? version,
        CancellationToken cancellation
    )
    {
        var saved = await WriteAsync(() => StoreAsync(id, request, version, cancellation), cancellation);
        return saved.Ok ? await InspectAsync(saved.Value, cancellation) : saved.Problem;
    }

    public async Task<Problem?> DeleteAsync(string id, int? version, CancellationToken cancellation) =>
        await FindRecordAsync(id, cancellation) is { } record
            ? (await store.ChangeAsync<RedirectRule>(record.Kind, record.Key, _ => null, version, cancellation)).Problem
            : Missing;

    /// <summary>
    /// Redirects the URL that a page has left to the URL of a page. A rule at the latter goes, because it might close a
    /// loop; its target is returned. Rules that led to the page follow it, since another may take its old URL.
    /// </summary>
    public Task<string?> MovePageAsync(string fromUrl, string toUrl, CancellationToken cancellation) =>
        WriteAsync(
            async () =>
            {
                RedirectRule? removed = null;
                await store.UpdateAsync<RedirectRule>(Kind, FormerUrl.ToKey(toUrl)!, Remove, cancellation);
                await store.UpdateAsync<RedirectRule>(
                    Kind,
                    FormerUrl.ToKey(fromUrl)!,
                    _ => new(toUrl, StatusCodes.Status301MovedPermanently),
                    cancellation
                );
                foreach (var record in await store.SearchAsync(Kind, $"\"{fromUrl}\"", cancellation))
                    await store.UpdateAsync<RedirectRule>(Kind, record.Key, Follow, cancellation);
                return removed?.To;

                RedirectRule? Follow(RedirectRule? rule) => rule?.To == fromUrl ? rule with { To = toUrl } : rule;

                RedirectRule? Remove(RedirectRule? rule)
                {
                    removed = rule;
                    return null;
                }
            },
            cancellation
        );

    public void Dispose() => writing.Dispose();

    private async Task<Result<SiteRecord>> StoreAsync(
        string? id,
        RedirectRequest request,
        int? version,
        CancellationToken cancellation
    )
    {
        var (old, chains) = (
            id is null ? null : await FindRecordAsync(id, cancellation),
            new RedirectChains(store, probe)
        );
        if (id is not null && old is null)
            return Missing;
        if (old is not null && version is not null && version != old.Version)
            return new Problem("Somebody else has changed this redirect. Read it again, then repeat the change.", 412);
        var from = request.From ?? old?.Key;
        var parsed = (request with { From = from, IsLiteral = old is { Kind: Kind } && old.Key == from }).Parse(
            site.Value
        );
        if (!parsed.Ok)
            return parsed.Problem;
        var (key, rule) = parsed.Value;
        if (key != old?.Key && await chains.FindAsync(key, cancellation) is { } taken)
            return new Problem($"{key} redirects to {taken.To} already. Change that redirect instead.", 409)
                .WithCode("redirect.exists", ("target", taken.To))
                .At("from");
        if (old is not null)
            chains.Assume(old.Key, null);
        if (await chains.CheckAsync(parsed.Value, cancellation) is { } loop)
            return loop;
        if (RedirectPattern.IsPattern(key))
        {
            var patterns = replica.List<RedirectRule>(SiteRecordKinds.RedirectPattern);
            var rank = old?.Read<RedirectRule>()!.Rank;
            if (rank is null && patterns.Count >= RedirectPattern.MaxCount)
                return TooManyPatterns;
            rule = rule with { Rank = rank ?? patterns.Values.Max(other => other.Rank) + 1 ?? 1 };
        }
        var saved = await store.ChangeAsync<RedirectRule>(
            KeyedRule.GetKind(key),
            key,
            stored => stored == rule ? stored : rule,
            key == old?.Key ? version : 0,
            cancellation
        );
        if (saved.Ok && old is not null && key != old.Key)
            await store.UpdateAsync<RedirectRule>(old.Kind, old.Key, _ => null, CancellationToken.None);
        return saved;
    }

    private async Task<SiteRecord?> FindRecordAsync(string id, CancellationToken cancellation) =>
        ToKey(id) is { } key ? await store.FindAsync(KeyedRule.GetKind(key), key, cancellation) : null;

    private async Task<ListedRedirect> InspectAsync(SiteRecord record, CancellationToken cancellation)
    {
        var rule = (await AddShadowsAsync([Describe(record)], cancellation))[0];
        if (rule.To is not ['/', ..] || RedirectPattern.IsPattern(rule.From) || FormerUrl.ToKey(rule.To) is not { } key)
            return rule;
        var state = await probe.FindStateAsync(key, cancellation).OrNullIfUnavailableAsync();
        if (state is not { IsLive: false, Location: null })
            return rule;
        var targets = await probe.ListTargetsAsync([key], cancellation).OrNullIfUnavailableAsync();
        return targets is [{ Location: null, ArticleId: null }] ? rule with { LeadsNowhere = true } : rule;
    }

    private async Task<List<ListedRedirect>> AddShadowsAsync(List<ListedRedirect> rules, CancellationToken cancellation)
    {
        var shadows = await probe.FindShadowsAsync(rules.Select(rule => rule.From), cancellation);
        return rules.ConvertAll(rule =>
            shadows.TryGetValue(rule.From, out var isShadowed) ? rule with { IsShadowed = isShadowed } : rule
        );
    }

    private static ListedRedirect Describe(SiteRecord record)
    {
        var (to, status) = record.Read<RedirectRule>()!;
        return new(ToId(record.Key), record.Key, to, status, record.Version);
    }

    // A key has slashes and a query, and so is no segment of a URL.
    private static string ToId(string key) => Base64Url.EncodeToString(Encoding.UTF8.GetBytes(key));

    private static string? ToKey(string id) =>
        Base64Url.IsValid(id) ? Encoding.UTF8.GetString(Base64Url.DecodeFromChars(id)) : null;
}
