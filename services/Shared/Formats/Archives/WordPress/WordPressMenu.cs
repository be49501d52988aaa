using Broadsheet.Text;

namespace Broadsheet.Formats.Archives.WordPress;

/// <summary>The classic menus of an export. It does not say where the theme showed which.</summary>
internal sealed class WordPressMenu
{
    private const int MaxEntries = 1_000;

    private readonly List<(string Menu, long Order, string? Label, string? Kind, long Target, string? Url)> entries =
    [];

    /// <summary>Number of entries in all menus and levels.</summary>
    public int Count { get; private set; }

    public void Add(WxrItem item)
    {
        if (++Count <= MaxEntries && item.IsPublished && item.FindValue("_menu_item_menu_item_parent") is null or "0")
            entries.Add(
                (
                    item.Terms is [var menu, ..] ? menu.Slug : "",
                    item.Element.FindNumber("wp:menu_order"),
                    item.Element.FindLine("title"),
                    item.FindValue("_menu_item_type"),
                    WxrElement.ParseNumber(item.FindValue("_menu_item_object_id")),
                    item.FindValue("_menu_item_url")
                )
            );
    }

    /// <summary>The top level of the menu that is called the main one, else of the longest.</summary>
    public IReadOnlyList<ArchiveLink> ListMain(WordPressIndex index, Uri home)
    {
        var links = new List<ArchiveLink>();
        var main = entries
            .GroupBy(entry => entry.Menu)
            .MaxBy(menu => (menu.Key.Split('-').Any(word => word is "main" or "primary"), menu.Count()));
        foreach (var entry in main?.OrderBy(entry => entry.Order).ToList() ?? [])
        {
            var (label, url) = (entry.Label, entry.Url);
            if (entry.Kind == "taxonomy" && index.Terms.FindLink(entry.Target) is { } term)
                (label, url) = (label ?? term.Label, term.Url);
            else if (entry.Kind == "post_type" && index.ById.GetValueOrDefault(entry.Target) is (var range, true))
            {
                var post = index.Read(range).Element;
                (label, url) = (label ?? post.FindLine("title"), post.Find("link"));
            }
            if (label is not null && url is not ['#', ..] && WebAddress.ResolveToText(url, home) is { } absolute)
                links.Add(new ArchiveLink(label, absolute));
        }
        return links;
    }
}
