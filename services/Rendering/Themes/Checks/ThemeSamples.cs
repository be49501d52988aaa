using Broadsheet.Contracts;
using Broadsheet.Rendering.Fronts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Models;
using Broadsheet.Rendering.Views;
using Broadsheet.Site.Fronts;
using Broadsheet.Themes;

namespace Broadsheet.Rendering.Themes.Checks;

/// <summary>Adds to <see cref="SamplePages"/> what a theme declares, and the cases that it may tell apart.</summary>
internal static class ThemeSamples
{
    /// <summary>The pages on which every component must have a place, even an empty one.</summary>
    public static List<SamplePage> ListMain(Theme theme)
    {
        var plain = SamplePages.List().ToList();
        var blocks = plain
            .Where(sample => theme.GetLayouts(sample.Template).Count > 0)
            .DistinctBy(sample => sample.Template + sample.Context.Edition.Language)
            .Select(sample => AddBlocks(sample, theme));
        return Extend([.. plain, .. blocks], theme.Version.Manifest);
    }

    /// <summary>Each kind of article, list and error, derived from the first of the main pages.</summary>
    public static List<SamplePage> ListKinds(Theme theme, List<SamplePage> main)
    {
        var samples = ListArticles(main[0].Context).ToList();
        var list = main.First(sample => sample.Template == "list");
        foreach (var kind in new[] { "topic", "latest", "archive", "corrections" })
            samples.Add(
                Change(list, (ListModel)list.Page.Model! with { Kind = kind }) with
                {
                    Description = "a list of the kind " + kind,
                }
            );
        var error = main.First(sample => sample.Template == "message");
        foreach (var status in new[] { 400, 410, 451 })
            samples.Add(
                Change(error, (MessageModel)error.Page.Model! with { Status = status, Newest = null }) with
                {
                    Description = $"an error page with status {status}",
                }
            );
        return Extend(samples, theme.Version.Manifest);
    }

    private static IEnumerable<SamplePage> ListArticles(PageContext context)
    {
        var report = SampleContent.CreateFull(99, "en") with { Kind = null };
        var kinds = new Dictionary<string, Article>
        {
            ["a report"] = report with { Pictures = [report.Pictures[0]] },
            ["a report without a picture"] = report with { Pictures = [] },
            ["a gallery"] = report,
            ["an opinion piece"] = report with { Kind = ArticleKind.Opinion },
            ["an analysis"] = report with { Kind = ArticleKind.Analysis },
            ["a live blog"] = report with { Kind = ArticleKind.Live },
            ["a video"] = report with { Videos = [new() { Address = "https://example.org/ferry.mp4" }] },
        };
        foreach (var (name, article) in kinds)
        {
            // The sponsor's label hides that of the kind.
            yield return new(
                "article",
                name,
                context,
                ArticleView.Render(context, article with { SponsoredBy = null }, new())
            );
            yield return new("article", name + " with a sponsor", context, ArticleView.Render(context, article, new()));
        }
    }

    private static List<SamplePage> Extend(List<SamplePage> samples, ThemeManifest manifest)
    {
        List<SamplePage> all =
        [
            .. samples,
            .. samples.Select(sample => AddLists(sample, manifest)).Where(sample => sample.Page.Lists.Count > 0),
        ];
        var custom = all.SelectMany(sample =>
            manifest.Templates.GetValueOrDefault(sample.Template, []).Keys.Select(key => ChooseTemplate(sample, key))
        );
        return [.. all, .. custom];
    }

    private static SamplePage ChooseTemplate(SamplePage sample, string key)
    {
        object model = sample.Page.Model is ArticleModel article
            ? article with
            {
                Template = key,
            }
            : (StaticPageModel)sample.Page.Model! with
            {
                Template = key,
            };
        return Change(sample, model) with { Template = $"{sample.Template}-{key}" };
    }

    private static SamplePage AddLists(SamplePage sample, ThemeManifest manifest)
    {
        var lists = new Dictionary<string, BandModel>();
        foreach (var (key, list) in manifest.Lists.Where(list => list.Value.On.Contains(sample.Template)))
            lists[key] = CreateBand(
                sample.Context,
                "row",
                1000 + 100 * lists.Count,
                list.Count ?? FrontBlock.DefaultCount
            );
        return sample with
        {
            Page = sample.Page with { Lists = lists },
            Description = sample.Description + ", with the theme's lists",
        };
    }

    private static SamplePage AddBlocks(SamplePage sample, Theme theme)
    {
        var layouts = theme.GetLayouts(sample.Template).Keys;
        var bands = layouts
            .Select((layout, index) => CreateBand(sample.Context, layout, 100 + 10 * index, FrontBlock.DefaultCount))
            .ToList();
        bands.Add(
            BlockView.Create(new(new() { Source = BlockSource.Signup }, null, [], []), layouts.First(), sample.Context)
        );
        var blocks = BlockView.GroupColumns(bands).ToList();
        object model = sample.Page.Model is HomeModel home
            ? home with
            {
                Blocks = blocks,
                More = [],
                Bands = [],
                SameStory = [],
                MostRead = [],
            }
            : (ListModel)sample.Page.Model! with
            {
                Blocks = blocks,
            };
        return sample with
        {
            Page = sample.Page with { Model = model, HasSignupBlock = true },
            Description = sample.Description + ", with blocks",
        };
    }

    private static BandModel CreateBand(PageContext context, string layout, int first, int count)
    {
        var language = context.Edition.Language;
        var articles = Enumerable
            .Range(first, count)
            .Select(number =>
                language == "en"
                    ? SampleContent.CreateFull(number, language)
                    : SampleContent.CreateBare(number, language)
            )
            .ToList();
        var block = new FrontBlock { Source = BlockSource.Latest, Title = SampleContent.Markup };
        return BlockView.Create(new(block, null, articles, articles), layout, context);
    }

    private static SamplePage Change(SamplePage sample, object model) =>
        sample with
        {
            Page = sample.Page with { Model = model },
        };
}
