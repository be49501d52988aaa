using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site;
using Broadsheet.Site.Settings;
using Broadsheet.Site.Urls;
using Microsoft.Extensions.Options;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// Moves articles when editors add or remove an edition, the newest first. It reads only the articles of the languages
/// concerned. It also runs after each start, and so finishes a move that was interrupted.
/// </summary>
internal sealed partial class EditionMover(
    IArticleStore store,
    ArticleEditor editor,
    IOptions<SiteOptions> site,
    TimeProvider time,
    ILogger<EditionMover> logger
) : Job(new("edition-moves", RetryAfter)), ISiteRecordListener
{
    private const int PageSize = 100;
    private static readonly TimeSpan RetryAfter = TimeSpan.FromSeconds(10);

    private IReadOnlyList<string>? ordered;
    private string? lastEditions;

    /// <inheritdoc />
    public Task OnChangedAsync(IReadOnlyList<SiteRecord> changed, CancellationToken cancellation)
    {
        if (
            changed
                .LastOrDefault(record => record is { Kind: SiteRecordKinds.Settings, Key: StoredSettings.Key })
                ?.Read<StoredSettings>()
            is not { MovedLanguages: [_, ..] languages }
        )
            return Task.CompletedTask;
        var editions = string.Join(
            ' ',
            [site.Value.Language, .. site.Value.Editions.Select(own => own.Segment), "|", .. languages]
        );
        if (Interlocked.Exchange(ref lastEditions, editions) != editions)
        {
            Volatile.Write(ref ordered, languages);
            Wake();
        }
        return Task.CompletedTask;
    }

    protected override bool HasWork => Volatile.Read(ref ordered) is not null;

    public override async Task RunAsync(CancellationToken stopping)
    {
        if (Volatile.Read(ref ordered) is not { } languages)
            return;
        var terms = languages.SelectMany(language => new[] { "language:" + language, "section:" + language });
        var (command, count) = (new ArticleCommand.MoveToEdition(languages), 0);
        // Articles without keys come first: one that gets its keys meanwhile is then read twice, and not missed.
        foreach (var key in FilterKey.ForTerms(terms).Prepend(FilterKey.Missing))
        {
            var recent = new ListPosition(time.Now() - RetryAfter, "", IsNewestFirst: false);
            count += await MoveAsync(key, new(DateTimeOffset.MaxValue, "", IsNewestFirst: true), command, stopping);
            // An article that was edited meanwhile has passed the position.
            count += await MoveAsync(key, recent, command, stopping);
        }
        if (count > 0)
            Log.Moved(logger, count);
        Interlocked.CompareExchange(ref ordered, null, languages);
    }

    private async Task<int> MoveAsync(
        long key,
        ListPosition position,
        ArticleCommand.MoveToEdition command,
        CancellationToken stopping
    )
    {
        var count = 0;
        while (await store.FilterIndex.ListAsync(key, position, PageSize, stopping) is [.., var last] page)
        {
            var misplaced = page.Where(stored =>
                    IsConcerned(stored, command.Languages)
                    && editor.Decide(stored, command).Value is { } moved
                    && !ReferenceEquals(moved, stored)
                )
                .ToList();
            await Task.WhenAll(misplaced.Select(stored => editor.ExecuteOrSkipAsync(stored.Id, command, stopping)));
            (position, count) = (position with { StoredAt = last.StoredAt, Id = last.Id }, count + misplaced.Count);
        }
        return count;
    }

    // An edition from the configuration leaves older articles where they are, as it always has.
    private static bool IsConcerned(StoredArticle stored, IReadOnlyList<string> languages) =>
        languages.Any(language =>
            (stored.Article.Language + "-").StartsWith(language + "-", StringComparison.OrdinalIgnoreCase)
            || (stored.Article.Section is [var section, ..] && Slug.Create(section) == language)
        );

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Information, Message = "Moved {Count} articles to another edition")]
        public static partial void Moved(ILogger logger, int count);
    }
}
