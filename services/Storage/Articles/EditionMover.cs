using System.Threading.Channels;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site;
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
) : BackgroundService, ISiteRecordListener, IBackgroundJob
{
    private const int PageSize = 100;
    private static readonly TimeSpan RetryAfter = TimeSpan.FromSeconds(10);

    private readonly Channel<IReadOnlyList<string>> orders = Channel.CreateBounded<IReadOnlyList<string>>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropOldest }
    );
    private string? lastEditions;
    private volatile bool isMoving;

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
            orders.Writer.TryWrite(languages);
        return Task.CompletedTask;
    }

    public bool IsIdle => orders.Reader.Count == 0 && !isMoving;

    protected override async Task ExecuteAsync(CancellationToken stopping)
    {
        while (await orders.Reader.WaitToReadAsync(stopping))
        {
            isMoving = true;
            var languages = await orders.Reader.ReadAsync(stopping);
            while (!await TryMoveAsync(languages, stopping))
                await Task.Delay(RetryAfter, time, stopping);
            isMoving = false;
        }
    }

    private async Task<bool> TryMoveAsync(IReadOnlyList<string> languages, CancellationToken stopping)
    {
        var terms = languages.SelectMany(language => new[] { "language:" + language, "section:" + language });
        var (command, count) = (new ArticleCommand.MoveToEdition(languages), 0);
        try
        {
            // Articles without keys come first: one that gets its keys meanwhile is then read twice, and not missed.
            foreach (var key in FilterKey.ForTerms(terms).Prepend(FilterKey.Missing))
            {
                var recent = new ListPosition(time.Now() - RetryAfter, "", IsNewestFirst: false);
                count += await MoveAsync(key, new(DateTimeOffset.MaxValue, "", IsNewestFirst: true), command, stopping);
                // An article that was edited meanwhile has passed the position.
                count += await MoveAsync(key, recent, command, stopping);
            }
        }
        catch (Exception exception) when (!stopping.IsCancellationRequested)
        {
            Log.Failed(logger, exception.Message);
            return false;
        }
        if (count > 0)
            Log.Moved(logger, count);
        return true;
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
            await Task.WhenAll(misplaced.Select(stored => editor.ExecuteAsync(stored.Id, command, stopping)));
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

        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "Could not move articles to another edition ({Reason}); trying again"
        )]
        public static partial void Failed(ILogger logger, string reason);
    }
}
