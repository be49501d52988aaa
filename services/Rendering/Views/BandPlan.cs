using Broadsheet.Contracts;
using Broadsheet.Rendering.ReadModel;

namespace Broadsheet.Rendering.Views;

/// <summary>
/// Chooses the bands of a front page by the articles there are. No two neighbouring bands have the same layout, and no
/// article is in two of them. Sections with only one or two articles share bands, so that no band is half empty.
/// </summary>
internal static class BandPlan
{
    /// <summary>Articles of a section in its band at most.</summary>
    public const int MostInSection = 5;

    private const int MostInRow = 4;
    private const int MostInColumn = 3;
    private const int MostGathered = 8;
    private const int FewestInSection = 3;
    private const int FewestInStrip = 3;
    private const int FewestOpinions = 2;
    private const int FewestColumns = 3;

    // With more sections than this, the last ones stand side by side.
    private const int MostBandsOfSections = 6;

    private static readonly BandLayout[] SectionLayouts = [BandLayout.Feature, BandLayout.Row, BandLayout.Mirrored];

    /// <summary>
    /// Arranges the newest articles of each section, then the other <paramref name="latest"/> ones. Articles in
    /// <paramref name="shown"/> are left out; those that the bands use are added to it. Those among the
    /// <paramref name="headlines"/> are left out too, except videos and galleries, for which a line is not enough.
    /// </summary>
    public static IReadOnlyList<Band> Create(
        IReadOnlyList<(Section Section, IReadOnlyList<Article> Articles)> sections,
        IReadOnlyList<Article> latest,
        ISet<string> shown,
        IEnumerable<Article>? headlines = null
    )
    {
        var listed = (headlines ?? []).Select(article => article.Id).ToHashSet();
        var all = sections.SelectMany(section => section.Articles).DistinctBy(article => article.Id).ToList();
        var opinions = TakeKind(
            all,
            article => article.Kind == ArticleKind.Opinion && !listed.Contains(article.Id),
            FewestOpinions,
            shown
        );
        var visual = TakeKind(all, CardView.IsVisual, FewestInStrip, shown);
        var gallery = visual.Count > 0 ? [] : TakeKind(all, CardView.IsGallery, 1, shown, most: 1);
        shown.UnionWith(listed);
        var bands = new List<Band>();
        var gathered = new List<Article>();
        var free = sections
            .Select(section =>
                section with
                {
                    Articles = [.. section.Articles.Where(article => !shown.Contains(article.Id)).Take(MostInSection)],
                }
            )
            .ToList();
        var columns = SelectColumns(free);
        foreach (
            var (section, articles) in free.ExceptBy(columns.Select(column => column.Section.Address), column =>
                column.Section.Address
            )
        )
        {
            // The layout that was used longest ago.
            var layout = SectionLayouts.MinBy(layout => bands.FindLastIndex(band => band.Layout == layout));
            if (articles.Count >= FewestInSection)
                bands.Add(
                    new Band(
                        layout,
                        section,
                        layout == BandLayout.Row ? SelectForRow(articles) : LeadWithPicture(articles)
                    )
                );
            else if (articles.Count == 2 && columns.Count > 0 && bands.LastOrDefault()?.Layout != BandLayout.Row)
                bands.Add(new Band(BandLayout.Row, section, articles));
            else
                gathered.AddRange(articles);
        }
        if (columns.Count > 0)
            bands.Add(CreateColumns(columns));
        shown.UnionWith(bands.SelectMany(band => band.Articles).Concat(gathered).Select(article => article.Id));
        if (opinions.Count > 0)
            bands.Insert(Math.Min(1, bands.Count), new Band(BandLayout.Opinion, null, opinions));
        if (visual.Count > 0)
            bands.Insert(Math.Min(3, bands.Count), new Band(BandLayout.Strip, null, visual));
        if (gallery.Count > 0)
            bands.Insert(Math.Min(3, bands.Count), new Band(BandLayout.Gallery, null, gallery));
        gathered.AddRange(latest.Where(article => shown.Add(article.Id)));
        AddGathered(gathered, bands);
        return bands;
    }

    /// <summary>
    /// The rows for the slots that the top of a page has no room for. Backfill completes the last row.
    /// </summary>
    /// <param name="order">The articles in the order of the front.</param>
    /// <param name="shown">Number of those at the top.</param>
    /// <param name="chosen">Number of those that the page must show.</param>
    public static IReadOnlyList<Band> CreateFurtherSlots(IEnumerable<Article> order, int shown, int chosen) =>
        [
            .. order
                .Skip(shown)
                .Chunk(MostInRow)
                .Take((chosen - shown + MostInRow - 1) / MostInRow)
                .Select(row => new Band(BandLayout.Row, null, row) { IsOfSlots = true }),
        ];

    // Full rows of articles with pictures, then all others as headlines.
    private static void AddGathered(List<Article> gathered, List<Band> bands)
    {
        var isAfterRow = bands.LastOrDefault()?.Layout == BandLayout.Row;
        var pictured = gathered.Where(CardView.HasPicture).Take(MostGathered).ToList();
        if (pictured.Count > MostInRow)
            pictured = [.. pictured.Take(pictured.Count - pictured.Count % MostInRow)];
        // A row must not follow a row, so without headlines between them all are headlines.
        if (isAfterRow && pictured.Count == gathered.Count)
            pictured = [];
        var headlines = gathered
            .ExceptBy(pictured.Select(article => article.Id), article => article.Id)
            .OrderByDescending(article => article.FirstPublished)
            .ToList();
        if (isAfterRow && headlines.Count > 0)
            bands.Add(new Band(BandLayout.Lines, null, headlines));
        if (pictured.Count > 0)
            bands.Add(new Band(BandLayout.Row, null, pictured) { IsContinued = isAfterRow && headlines.Count > 0 });
        if (!isAfterRow && headlines.Count > 0)
            bands.Add(new Band(BandLayout.Lines, null, headlines) { IsContinued = pictured.Count > 0 });
    }

    // Sections with two articles, and the last ones of a long navigation, if there are enough of them.
    private static List<(Section Section, IReadOnlyList<Article> Articles)> SelectColumns(
        List<(Section Section, IReadOnlyList<Article> Articles)> sections
    )
    {
        var large = sections.Where(section => section.Articles.Count >= FewestInSection).ToList();
        var surplus = large.Skip(MostBandsOfSections).TakeLast(MostInRow).ToList();
        var columns = sections
            .Where(section => section.Articles.Count == FewestInSection - 1 || surplus.Contains(section))
            .TakeLast(MostInRow)
            .ToList();
        return columns.Count < FewestColumns ? [] : columns;
    }

    private static Band CreateColumns(List<(Section Section, IReadOnlyList<Article> Articles)> sections)
    {
        var most = Math.Min(MostInColumn, sections.Min(section => section.Articles.Count));
        var columns = sections
            .Select(section => new Band(
                BandLayout.Columns,
                section.Section,
                [.. LeadWithPicture(section.Articles).Take(most)]
            ))
            .ToList();
        return new Band(BandLayout.Columns, null, [.. columns.SelectMany(column => column.Articles)])
        {
            Columns = columns,
        };
    }

    // Articles of a kind, if there are enough for a band of their own.
    private static List<Article> TakeKind(
        List<Article> all,
        Func<Article, bool> isOfKind,
        int fewest,
        ISet<string> shown,
        int most = MostInRow
    )
    {
        var found = all.Where(article => isOfKind(article) && !shown.Contains(article.Id)).Take(most).ToList();
        if (found.Count < fewest)
            return [];
        shown.UnionWith(found.Select(article => article.Id));
        return found;
    }

    // The newest article leads, unless another one has the only picture.
    private static IReadOnlyList<Article> LeadWithPicture(IReadOnlyList<Article> articles) =>
        articles.FirstOrDefault(CardView.HasPicture) is { } pictured
            ? [pictured, .. articles.Where(article => article.Id != pictured.Id)]
            : articles;

    // Articles with a picture come first, so that those without stand together.
    private static List<Article> SelectForRow(IReadOnlyList<Article> articles) =>
        [.. articles.OrderByDescending(CardView.HasPicture).Take(MostInRow)];
}
