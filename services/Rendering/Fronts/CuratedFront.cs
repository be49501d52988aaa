using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Themes;
using Broadsheet.Rendering.Views;
using Broadsheet.Site.Fronts;

namespace Broadsheet.Rendering.Fronts;

/// <summary>
/// The slots of a front that readers may see, and their order among the automatic articles. A slot whose pin has ended
/// or whose article is not public is left out, and those below it move up.
/// </summary>
internal sealed record CuratedFront
{
    // Among this many articles, a section's automatic lead is the first with a picture.
    private const int CandidatesForLead = 5;

    private readonly List<(int Index, Article? Article)> slots = [];
    private readonly Dictionary<string, FrontSlot> pinned = [];

    /// <param name="all">The slots, the lead first.</param>
    /// <param name="articles">Their articles as far as they are known, withdrawn or not.</param>
    /// <param name="now">The time that decides which pins have ended.</param>
    public CuratedFront(IReadOnlyList<FrontSlot> all, IReadOnlyList<Article> articles, DateTimeOffset now)
    {
        foreach (var (index, slot) in all.Index().Where(slot => !(slot.Item.Until <= now)))
        {
            var article = articles.FirstOrDefault(article => article.Id == slot.ArticleId);
            if (slot.ArticleId is null)
                slots.Add((index, null));
            else if (article?.Status == ArticleStatus.Published && pinned.TryAdd(article.Id, slot))
                slots.Add((index, article));
        }
    }

    /// <summary>A front without slots.</summary>
    public static CuratedFront None { get; } = new([], [], default);

    /// <summary>Whether the slots are those of a preview.</summary>
    public bool IsPreview { get; init; }

    /// <summary>Tags of the page, besides those of the articles that it shows.</summary>
    public IReadOnlyList<string> Tags { get; init; } = [];

    /// <summary>The blocks below the slots.</summary>
    public IReadOnlyList<FrontBlock> Blocks { get; init; } = [];

    /// <summary>The articles that the lead names as related, if it has a shape. All are public.</summary>
    public IReadOnlyList<Article> Linked { get; init; } = [];

    private bool HasShapes { get; init; } = true;

    /// <summary>The pinned articles.</summary>
    public IEnumerable<Article> Articles => slots.Select(slot => slot.Article).OfType<Article>();

    /// <summary>The front without what a theme's template cannot show.</summary>
    public CuratedFront FitTo(Theme theme, string template) =>
        this with
        {
            Blocks = theme.GetLayouts(template).Count > 0 ? Blocks : [],
            HasShapes = theme.HasShapes(template),
        };

    /// <summary>The shape of a page that this article leads. A retraction ends it.</summary>
    public FrontShape? FindShape(Article lead) =>
        HasShapes && !lead.IsRetracted() ? pinned.GetValueOrDefault(lead.Id)?.Shape : null;

    /// <summary>Leaves the stories that editors have picked for a block to that block, unless the top would be empty.</summary>
    public IReadOnlyList<Article> SkipPicked(IReadOnlyList<Article> articles)
    {
        var picked = FrontBlock.ListPicked(Blocks);
        var others = articles.Where(article => article.Pin is not null || !picked.Contains(article.Id)).ToList();
        return others is [] ? [.. articles.Take(1)] : others;
    }

    public bool Pins(Article article) => pinned.ContainsKey(article.Id);

    public bool HasOutdatedHeadline(Article article) =>
        pinned.GetValueOrDefault(article.Id) is { } slot && SlotHeadlines.IsOutdated(slot, article);

    public bool HasOwnPicture(Article article) => pinned.GetValueOrDefault(article.Id)?.Picture is not null;

    /// <summary>
    /// The order of a home page: articles with a pin of their own, the slots, then the rest of <paramref
    /// name="ranked"/>. Backfill has one article for each story, and prefers the edition's own language.
    /// </summary>
    public IReadOnlyList<PlacedArticle> ArrangeHome(IReadOnlyList<Article> ranked, PageContext context)
    {
        var stories = Articles.Select(GetStory).ToHashSet();
        var others = SkipPicked(ranked)
            .Where(article => !Pins(article) && (article.Pin is not null || !stories.Contains(GetStory(article))))
            .OrderByDescending(article =>
                // A text that is too short to show its language is most likely in the edition's.
                article is { Pin: not null } or { Language: "und" }
                || context.FindStrings(article.Language) == context.Strings
            )
            .DistinctBy(GetStory)
            .ToLookup(article => article.Pin is not null);
        return
        [
            .. others[true].Select(article => new PlacedArticle(article, FrontPlace.ArticlePin, null)),
            .. Fill(others[false]),
        ];

        static string GetStory(Article article) => article.Story ?? article.Id;
    }

    /// <summary>The order of a list's first page. An automatic lead with a picture may pass newer articles.</summary>
    public IReadOnlyList<PlacedArticle> ArrangeList(IReadOnlyList<Article> newest)
    {
        var others = SkipPicked(newest).Where(article => !Pins(article) && article.MayBePromoted()).ToList();
        if (
            slots is [] or [(_, null), ..]
            && others.Take(CandidatesForLead).FirstOrDefault(CardView.HasPicture) is { } lead
        )
            others = [lead, .. others.Where(article => article.Id != lead.Id)];
        return [.. Fill(others)];
    }

    /// <summary>The number of places that a page must show in this order: all up to the last pinned slot.</summary>
    public static int CountFixed(IReadOnlyList<PlacedArticle> order) =>
        order.Index().LastOrDefault(place => place.Item.Origin == FrontPlace.Pinned, (-1, null!)).Index + 1;

    /// <summary>The article with the headline and the picture of its slot.</summary>
    public Article Present(Article article) =>
        pinned.GetValueOrDefault(article.Id) is not { } slot
            ? article
            : article with
            {
                Headline = HasOutdatedHeadline(article) ? article.Headline : slot.Headline ?? article.Headline,
                // It takes the place of the lead picture, so that a gallery keeps its number of pictures.
                Pictures = slot.Picture is { } own ? [own, .. article.Pictures.Skip(1)] : article.Pictures,
            };

    private IEnumerable<PlacedArticle> Fill(IEnumerable<Article> articles)
    {
        var backfill = new Queue<Article>(articles);
        foreach (var (index, article) in slots)
            if (article is not null)
                yield return new(article, FrontPlace.Pinned, index);
            else if (backfill.TryDequeue(out var next))
                yield return new(next, FrontPlace.Automatic, index);
        foreach (var article in backfill)
            yield return new(article, FrontPlace.Automatic, null);
    }
}
