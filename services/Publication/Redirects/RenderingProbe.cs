using Broadsheet.Clients.Audience;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Clients.Rendering;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Site.Newsletters;
using Broadsheet.Site.Urls;

namespace Broadsheet.Publication.Redirects;

/// <summary>Asks Rendering what the site shows. It waits only briefly for an answer.</summary>
internal sealed class RenderingProbe(
    RenderingServiceClient rendering,
    AudienceClient audience,
    IConfiguration configuration,
    TimeProvider time
)
{
    private static readonly Problem Unanswered = new(
        "The URLs cannot be checked, because Rendering is not responding. Try again in a few seconds.",
        StatusCodes.Status503ServiceUnavailable
    );

    private const int Concurrency = 4;
    private static readonly TimeSpan TimeLimit = TimeSpan.FromSeconds(5);

    /// <summary>The state of the path of a key of <see cref="FormerUrl"/>.</summary>
    public Task<UrlState> FindStateAsync(string key, CancellationToken cancellation) =>
        AskAsync(limit => rendering.FindStateAsync(GetPath(key), limit), cancellation);

    /// <summary>Whether live pages keep rules from applying, by their keys. Unknown ones are left out.</summary>
    public async Task<IReadOnlyDictionary<string, bool>> FindShadowsAsync(
        IEnumerable<string> keys,
        CancellationToken cancellation
    )
    {
        var shadows = new Dictionary<string, bool>();
        var asked = keys.ToList();
        var paths = asked.Where(key => !RedirectPattern.IsPattern(key)).Select(GetPath).Distinct().ToList();
        var found = paths is []
            ? []
            : await AskAsync(limit => rendering.ListVacantAsync(paths, limit), cancellation).OrNullIfUnavailableAsync();
        var vacant = found?.ToHashSet() ?? [];
        foreach (var batch in asked.Chunk(Concurrency))
        {
            var states = await Task.WhenAll(batch.Select(IsShadowedAsync));
            foreach (var (key, state) in batch.Zip(states).Where(pair => pair.Second is not null))
                shadows[key] = state!.Value;
            if (states.All(state => state is null))
                break;
        }
        return shadows;

        async Task<bool?> IsShadowedAsync(string key)
        {
            if (RedirectPattern.IsPattern(key))
                return false;

            var (path, parameters) = FormerUrl.Split(key);
            try
            {
                if (configuration.HasAudience() && new PathString(path).StartsWithSegments(AccountPaths.Root))
                    return await audience.HasPageAsync(key, cancellation);
                // The gateway looks such a query up before it serves the page at the path.
                return !FormerUrl.NamesPage(string.Join('&', parameters))
                    && !vacant.Contains(GetPath(key))
                    && (await FindStateAsync(key, cancellation)).IsLive;
            }
            catch (OutageException)
            {
                return null;
            }
        }
    }

    /// <inheritdoc cref="RenderingServiceClient.ListTakenAsync"/>
    public Task<List<string>> ListTakenAsync(UrlClaim claim, CancellationToken cancellation) =>
        AskAsync(limit => rendering.ListTakenAsync(claim, limit), cancellation);

    /// <inheritdoc cref="RenderingServiceClient.ListTargetsAsync"/>
    public Task<List<UrlTarget>> ListTargetsAsync(IReadOnlyList<string> keys, CancellationToken cancellation) =>
        AskAsync(limit => rendering.ListTargetsAsync(keys, limit), cancellation);

    /// <summary>Refuses former URLs that lead to an article beyond a caller's section limit.</summary>
    public async Task<Problem?> CheckFormerUrlsAsync(
        IEnumerable<string>? urls,
        string? sections,
        CancellationToken cancellation
    )
    {
        if (sections is null || urls?.ToList() is not [_, ..] wanted)
            return null;
        return await ListTakenAsync(new(wanted, "/") { Sections = sections }, cancellation) is [var url, ..]
            ? new($"formerUrls: {url} belongs to an article of another section. Leave it out.", 403)
            : null;
    }

    /// <summary>The static pages that Markdown files make.</summary>
    public Task<List<StaticPageReport>> ListPageFilesAsync(CancellationToken cancellation) =>
        AskAsync(rendering.ListPageFilesAsync, cancellation);

    private static string GetPath(string key) =>
        PathString.FromUriComponent(FormerUrl.Split(key).Path).ToUriComponent();

    private async Task<T> AskAsync<T>(Func<CancellationToken, Task<Result<T>>> ask, CancellationToken cancellation)
        where T : class
    {
        using var timeout = new CancellationTokenSource(TimeLimit, time);
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellation);
        try
        {
            return await ask(ending.Token).RequireAsync();
        }
        catch (OperationCanceledException late) when (!cancellation.IsCancellationRequested)
        {
            throw new OutageException(Unanswered, late);
        }
    }
}
