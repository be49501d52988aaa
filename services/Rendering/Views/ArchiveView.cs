using System.Globalization;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Models;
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
        var links = parts.Select(part =>
            LinkView.Create(
                part.Day == 0 ? part.Start.ToString("MMMM", culture) : strings.FormatNumber(part.Day),
                part.Path
            )
        );
        var days = ListView.GroupByDay(articles, isSection: false, context);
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
            Model = new ListModel
            {
                Kind = "archive",
                Title = name,
                Parents = steps.ConvertAll(step => LinkView.Create(step.Name, step.Path)),
                Links = [.. links],
                LinksLabel = name,
                Days = days,
                Cards = [.. days.SelectMany(day => day.Cards)],
                Pagination = pages,
            },
        };

        string GetUrl(int page) => page == 1 ? period.Path : $"{period.Path}?page={page}";

        string GetName(ArchivePeriod named) =>
            named.Month == 0 ? strings.FormatNumber(named.Year)
            : named.Day == 0 ? strings.FormatNumber(named.Start.ToString("Y", culture))
            : strings.FormatDay(new(named.Start.AddHours(12), context.Publication.Zone.GetUtcOffset(named.Start)));
    }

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
