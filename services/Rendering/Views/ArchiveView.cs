using System.Globalization;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Pages;

namespace Broadsheet.Rendering.Views;

/// <summary>A page of the articles of a year, a month or a day.</summary>
internal static class ArchiveView
{
    /// <summary>Renders a page, with links to the <paramref name="parts"/> of the period that have articles.</summary>
    public static WebPage Render(
        PageContext context,
        ArchivePeriod period,
        IReadOnlyList<ArchivePeriod> parts,
        IReadOnlyList<Article> articles,
        int number,
        bool hasOlder
    )
    {
        var (strings, culture) = (context.Strings, CreateCulture(context.Strings.Language));
        var name = GetName(period);
        List<(string Name, string Path)> steps =
        [
            .. period.ListParents().Select(parent => (GetName(parent), parent.Path)),
        ];
        var above = steps is []
            ? SafeHtml.None
            : SafeHtml.Format(
                $"<nav class=\"breadcrumb\" aria-label=\"{strings.Breadcrumb}\"><ol>{steps.Select(ToItem)}</ol></nav>\n"
            );
        var links = parts.Select(part =>
            ToItem((part.Day == 0 ? part.Start.ToString("MMMM", culture) : strings.FormatNumber(part.Day), part.Path))
        );
        var below = parts is []
            ? SafeHtml.None
            : SafeHtml.Format($"<nav class=\"pills\" aria-label=\"{name}\"><ul>{links}</ul></nav>\n");
        var pages = ListView.PageLinks(
            number > 1 ? GetUrl(number - 1) : null,
            hasOlder ? GetUrl(number + 1) : null,
            strings.Newer,
            strings.Older,
            strings
        );
        var pageName = strings.Page.Replace("{page}", strings.FormatNumber(number), StringComparison.Ordinal);
        return new()
        {
            Strings = strings,
            Title = number == 1 ? name : $"{name}, {pageName}",
            Path = GetUrl(number),
            Subject = new PageSubject.CollectionPage(name, strings.Language, [.. steps, (name, period.Path)], articles),
            Main = SafeHtml.Format(
                $"<header class=\"heading\">\n{above}<h1>{name}</h1>\n{below}</header>"
                    + $"\n{ListView.Days(articles, isSection: false, context)}{pages}"
            ),
        };

        string GetUrl(int page) => page == 1 ? period.Path : $"{period.Path}?page={page}";

        string GetName(ArchivePeriod named) =>
            named.Month == 0 ? strings.FormatNumber(named.Year)
            : named.Day == 0 ? strings.FormatNumber(named.Start.ToString("Y", culture))
            : strings.FormatDay(new(named.Start.AddHours(12), context.Publication.Zone.GetUtcOffset(named.Start)));
    }

    private static SafeHtml ToItem((string Name, string Path) link) =>
        SafeHtml.Format($"<li><a href=\"{link.Path}\">{link.Name}</a></li>");

    // The URLs are Gregorian, also where the language has another calendar.
    private static CultureInfo CreateCulture(string language)
    {
        try
        {
            return new(language) { DateTimeFormat = { Calendar = new GregorianCalendar() } };
        }
        catch (ArgumentException)
        {
            return CultureInfo.InvariantCulture;
        }
    }
}
