using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Publication.Redirects;
using Broadsheet.Site.Settings;
using Broadsheet.Site.Urls;

namespace Broadsheet.Ingestion.Imports;

/// <summary>Asks the site where old URLs lead, and reports those that fail.</summary>
internal sealed class OldUrlChecker(RenderingProbe rendering, ListImporter lists, TimeProvider time)
{
    private const int UrlsPerRequest = 100;

    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(500);

    private static readonly ImportNote Unchecked = new(
        ImportNote.Url,
        null,
        new Finding(
            "import.urlsUnchecked",
            "Old URLs could not be checked, because Rendering was not responding. Import the file again to check them."
        )
    );

    // Rendering learns of new redirects a moment later. These retries are for the whole job.
    private int retries = 20;
    private bool isDown;
    private HashSet<string?>? pageFiles;

    /// <summary>
    /// The URLs of a batch that will fail, and those that it takes from other articles. No later check sees the latter.
    /// </summary>
    public async Task<(List<ImportNote> Failing, List<ImportNote> Taken)> ForecastAsync(
        ImportBatch batch,
        string? language,
        UrlForecast forecast,
        CancellationToken cancellation
    )
    {
        var urls = List(batch, language);
        // A list without a public post in the export may have articles here.
        foreach (
            var paths in urls.Select(url => url.ListPath)
                .OfType<string>()
                .Distinct()
                .Where(path => !forecast.IsLive(path))
                .Chunk(UrlsPerRequest)
        )
            if (
                await rendering
                    .ListTargetsAsync([.. paths.Select(path => FormerUrl.ToKey(path)!)], cancellation)
                    .OrNullIfUnavailableAsync() is
                { } targets
            )
                forecast.AddLists(paths.Where((_, at) => targets[at].Location is not null));
        var taken = new List<ImportNote>();
        return (await JudgeAsync(urls, Foresee, cancellation), taken);

        UrlTarget Foresee(OldUrl url, UrlTarget now)
        {
            if (forecast.TakesOver(url, now))
                taken.Add(
                    new(
                        ImportNote.Url,
                        url.Title,
                        new Finding(
                            "import.sharedUrl",
                            $"The old URL {url.Url} is also that of {now.Location}, and no longer leads there."
                        )
                    )
                );
            return forecast.Find(url, now);
        }
    }

    /// <summary>The URLs of an imported batch that fail.</summary>
    public Task<List<ImportNote>> CheckAsync(ImportBatch batch, string? language, CancellationToken cancellation) =>
        CheckAsync(List(batch, language), batch.FailingUrls, cancellation);

    /// <summary>The URLs of stored files that fail.</summary>
    public Task<List<ImportNote>> CheckAsync(IEnumerable<ImportMedium> files, CancellationToken cancellation) =>
        CheckAsync(
            [
                .. files
                    .Where(file => file.Stored is not null)
                    .SelectMany(file => file.OldUrls.Select(url => new OldUrl(url, file.GetFileName()))),
            ],
            0,
            cancellation
        );

    private async Task<List<ImportNote>> CheckAsync(List<OldUrl> urls, int expected, CancellationToken cancellation)
    {
        while (true)
        {
            var notes = await JudgeAsync(urls, (_, target) => target, cancellation);
            if (notes.Count <= expected || isDown || retries-- <= 0)
                return notes;
            await Task.Delay(RetryInterval, time, cancellation);
        }
    }

    private async Task<List<ImportNote>> JudgeAsync(
        List<OldUrl> urls,
        Func<OldUrl, UrlTarget, UrlTarget> conclude,
        CancellationToken cancellation
    )
    {
        var notes = new List<ImportNote>();
        foreach (var part in urls.Chunk(UrlsPerRequest).TakeWhile(_ => !isDown))
        {
            var keys = Array.ConvertAll(part, url => url.Key);
            // The first request after a start is slow.
            var targets = await rendering.ListTargetsAsync(keys, cancellation).OrNullIfUnavailableAsync()
                ?? await rendering.ListTargetsAsync(keys, cancellation).OrNullIfUnavailableAsync();
            isDown = targets is null;
            if (!isDown)
                pageFiles ??= (await rendering.ListPageFilesAsync(cancellation).OrNullIfUnavailableAsync())
                    ?.Select(file => FormerUrl.ToKey(StaticPage.GetUrl(file.Path)))
                    .ToHashSet();
            notes.AddRange(
                targets is null
                    ? [Unchecked]
                    : part.Zip(targets, (url, target) => url.Judge(conclude(url, target), pageFiles ?? []))
                        .OfType<ImportNote>()
            );
        }
        return notes;
    }

    private List<OldUrl> List(ImportBatch batch, string? language) =>
        [
            .. batch.HomeUrls.Select(url => new OldUrl(url, null) { ListPath = "/" }),
            .. batch
                .Terms.Where(term => term.IsInUse)
                .SelectMany(term =>
                    term.OldUrls.Select(url => new OldUrl(url, term.Name) { ListPath = lists.GetPath(term, language) })
                ),
            .. batch.Posts.SelectMany(OldUrl.List),
        ];
}
