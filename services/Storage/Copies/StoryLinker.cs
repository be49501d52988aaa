using Broadsheet.Contracts;
using Broadsheet.Storage.Articles;
using Microsoft.Extensions.Options;

namespace Broadsheet.Storage.Copies;

/// <summary>
/// Links near copies and translations to one story. Runs after an article is stored, and repeats until nothing changes.
/// Of two concurrent articles, in any process, at least the later one finds the other.
/// </summary>
internal sealed class StoryLinker(
    IArticleStore store,
    ArticleEditor editor,
    ArticleAnnouncer announcer,
    IOptions<StorageOptions> options,
    TimeProvider time
)
{
    private const int MaxSimilar = 50;
    private const int BatchSize = 8;
    private const int MaxStoryArticles = 500;

    // Comparing is limited by the processor. Half of the cores remain for readers.
    private readonly SemaphoreSlim comparisonSlots = new(Math.Max(1, Environment.ProcessorCount / 2));

    /// <summary>Links an article to its story and returns its stored version.</summary>
    public async Task<StoredArticle> LinkAsync(StoredArticle stored, CancellationToken cancellation)
    {
        while (await FindStoryChangesAsync(stored, cancellation) is { Count: > 0 } changes)
        {
            foreach (var (member, story) in changes)
            {
                var current = await editor.UpgradeAsync(member, cancellation);
                var next = editor.Decide(current, new ArticleCommand.LinkStory(story)).Value!;
                if (await editor.SaveAsync(next, current, cancellation) is not null && member.Id != stored.Id)
                    await announcer.AnnounceAsync(next, cancellation);
            }
            stored = await store.FindAsync(stored.Id, cancellation) ?? stored;
        }
        return stored;
    }

    private async Task<IReadOnlyList<(StoredArticle Member, string Story)>> FindStoryChangesAsync(
        StoredArticle stored,
        CancellationToken cancellation
    )
    {
        if (await FindTranslationChangesAsync(stored, cancellation) is [_, ..] translated)
            return translated;
        if (stored.Bands.Count == 0 || stored.Article.Status != ArticleStatus.Published)
            return [];
        var candidates = await store.CopyIndex.FindSimilarAsync(
            stored.Bands,
            stored.Id,
            time.Now() - options.Value.CopiesWithin,
            MaxSimilar,
            cancellation
        );
        if (candidates.Count == 0)
            return [];
        await comparisonSlots.WaitAsync(cancellation);
        try
        {
            return await CompareArticlesAsync(stored, candidates, cancellation);
        }
        finally
        {
            comparisonSlots.Release();
        }
    }

    // The original gets a story if it has none, and the translation follows it. Neither loses a story that it has.
    private async Task<IReadOnlyList<(StoredArticle Member, string Story)>> FindTranslationChangesAsync(
        StoredArticle stored,
        CancellationToken cancellation
    )
    {
        if (
            stored.Article is not { TranslationOf: { } link, Story: null, Kill: null }
            || await store.FindAsync(link.Id, cancellation) is not { Article.Kill: null } original
            || original.Article.IsErased()
        )
            return [];
        return original.Article.Story is { } story
            ? [(stored, story)]
            : [(original, StoryNames.ChooseName([original.Article]))];
    }

    private async Task<IReadOnlyList<(StoredArticle Member, string Story)>> CompareArticlesAsync(
        StoredArticle stored,
        IReadOnlyList<string> candidates,
        CancellationToken cancellation
    )
    {
        var signature = TextSignature.FromArticle(stored.Article);
        var nearCopies = new List<StoredArticle> { stored };
        foreach (var batch in candidates.Chunk(BatchSize))
        {
            var others = await store.FindAllAsync(batch, cancellation);
            foreach (var other in others.Where(other => other.Article.Status == ArticleStatus.Published))
                if (
                    !HasStory(other.Article.Story)
                    && TextSignature.GetSimilarity(signature, TextSignature.FromArticle(other.Article))
                        >= TextSignature.CopyThreshold
                )
                    nearCopies.Add(other);
            // Near copies of each other were compared with the older candidates when they came. A source may bring
            // hundreds of a long text.
            if (others.All(other => StoryNames.IsGenerated(other.Article.Story) && HasStory(other.Article.Story)))
                break;
        }
        if (nearCopies.Count == 1)
            return [];
        var story = StoryNames.ChooseName(nearCopies.Select(member => member.Article));
        // Members of generated stories that are merged into this one move too.
        foreach (
            var mergedStory in nearCopies
                .Select(member => member.Article.Story)
                .OfType<string>()
                .Where(name => name != story && StoryNames.IsGenerated(name))
                .Distinct()
                .ToList()
        )
            nearCopies.AddRange(await store.FindByStoryAsync(mergedStory, MaxStoryArticles, cancellation));
        return
        [
            .. nearCopies
                .DistinctBy(member => member.Id)
                .Where(member =>
                    member.Article.Story != story
                    && (member.Article.Story is null || StoryNames.IsGenerated(member.Article.Story))
                )
                .Select(member => (member, story)),
        ];

        // One member stands for its whole story.
        bool HasStory(string? name) => name is not null && nearCopies.Exists(member => member.Article.Story == name);
    }
}
