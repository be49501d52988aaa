using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Models;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Sponsors;
using Broadsheet.Rendering.Views;
using Broadsheet.Site.Fronts;
using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;

namespace Broadsheet.Rendering.Fronts;

/// <summary>A block, or a theme's list, as a band.</summary>
internal static class BlockView
{
    private const string Columns = "columns";
    private const int MostColumns = 4;

    public static BandModel Create(BlockStories stories, string layout, PageContext context)
    {
        // The cards of a theme's own layout are like those of a row.
        var builtIn = Enum.TryParse<BandLayout>(layout, ignoreCase: true, out var known) ? known : BandLayout.Row;
        var section = stories is { Block.Source: BlockSource.Section, Articles: [var newest, ..] }
            ? SectionAddresses.Describe(stories.List!, newest)
            : null;
        var title = section is null
            ? FindTitle(stories, context)
            : LinkView.ForSection(section, context, context.Strings);
        if (stories.Block.Title is { } own)
            title = LinkView.Create(own, title?.Url) with { Colour = title?.Colour };
        return BandView.Create(new(builtIn, section, stories.Articles), context) with
        {
            Title = title,
            Layout = layout,
            Content = stories.Table?.Render(context) ?? RenderContent(stories.Block, context),
            IsTable = stories.Table is not null,
        };
    }

    /// <summary>Sets neighbours with the layout <c>columns</c> side by side, in rows of about equal length.</summary>
    public static IEnumerable<BandModel> GroupColumns(List<BandModel> blocks)
    {
        for (var start = 0; start < blocks.Count; )
        {
            var run = blocks.Skip(start).TakeWhile(block => block is { Layout: Columns, Cards.Count: > 0 }).Count();
            if (run == 0)
            {
                yield return blocks[start++];
                continue;
            }
            var rows = (run + MostColumns - 1) / MostColumns;
            var row = blocks.GetRange(start, run / rows);
            yield return new()
            {
                Layout = Columns,
                Columns = row,
                Cards = [.. row.SelectMany(block => block.Cards)],
            };
            start += row.Count;
        }
    }

    private static SafeHtml RenderContent(FrontBlock block, PageContext context) =>
        block.Source switch
        {
            BlockSource.Signup => SignUpView.RenderBox(context),
            BlockSource.Sponsor => SponsorView.Render(context.Sponsor, context.Strings),
            BlockSource.Channel when context.Site.Channels.Find(one => one.Id == block.Name) is { } channel =>
                ChannelView.RenderPlayer(channel, context.Site, context.Strings, hasCaption: true),
            _ => SafeHtml.None,
        };

    private static LinkModel? FindTitle(BlockStories stories, PageContext context)
    {
        var strings = context.Strings;
        return stories.Block.Source switch
        {
            BlockSource.Topic => FindTermLink(stories, ListNames.TopicPrefix, context),
            BlockSource.Author => FindTermLink(stories, ListNames.AuthorPrefix, context),
            BlockSource.Kind => LinkView.Create(NameKind(stories.Block.Name, strings), null),
            BlockSource.Latest => LinkView.Create(strings.MoreNews, context.GetPath(ReservedPaths.Latest)),
            BlockSource.MostRead => LinkView.Create(strings.MostRead, context.GetPath(ReservedPaths.MostRead)),
            BlockSource.Previous => LinkView.Create(strings.Older, null),
            BlockSource.Next => LinkView.Create(strings.Newer, null),
            _ => null,
        };
    }

    // A hidden topic can gather stories, but readers must not learn its name.
    private static LinkModel? FindTermLink(BlockStories stories, string prefix, PageContext context)
    {
        var name = stories
            .Articles.SelectMany(article => ListNames.GetNames(prefix, article))
            .FirstOrDefault(name => ListNames.ForName(prefix, context.Edition.Segment, name) == stories.List);
        if (name is null)
            return null;
        var isHidden = prefix == ListNames.TopicPrefix && context.Site.GetTaxonomy().IsHidden(TermKind.Topic, name);
        return isHidden ? null : LinkView.Create(name, ListNames.PathOf(stories.List!));
    }

    private static string NameKind(string? kind, UiStrings strings) =>
        kind switch
        {
            "opinion" => strings.Opinion,
            "analysis" => strings.Analysis,
            "live" => strings.Live,
            "video" => strings.Videos,
            _ => strings.Listen,
        };
}
