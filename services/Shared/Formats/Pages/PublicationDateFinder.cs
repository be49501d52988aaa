using System.Globalization;
using System.Text.RegularExpressions;
using AngleSharp.Html.Dom;
using Broadsheet.Contracts;
using Broadsheet.Formats.Text;

namespace Broadsheet.Formats.Pages;

/// <summary>
/// Finds the date of publication in everything that a page has. An explicit date of publication comes first, then a
/// date near the headline, then any other date. The date of the last change is used if there is no other.
/// </summary>
internal static partial class PublicationDateFinder
{
    // Earlier dates are ignored. They may belong to an older document on the page.
    private const int FirstYear = 1995;

    /// <summary>Names of meta elements with the date of publication, the most reliable first.</summary>
    public static readonly IReadOnlyList<string> PublishedNames =
    [
        "article:published_time",
        "datePublished",
        "dc.date.issued",
        "dcterms.issued",
        "og:article:published_time",
        "parsely-pub-date",
        "citation_publication_date",
        "publishdate",
        "pubdate",
    ];

    /// <summary>Names of meta elements with a date of unclear meaning.</summary>
    public static readonly IReadOnlyList<string> UnspecifiedNames =
    [
        "dcterms.created",
        "dc.date",
        "dcterms.date",
        "date",
    ];

    /// <summary>Names of meta elements with the date of the last change.</summary>
    public static readonly IReadOnlyList<string> UpdatedNames =
    [
        "article:modified_time",
        "og:updated_time",
        "dateModified",
        "dcterms.modified",
        "last-modified",
    ];

    /// <summary>The date, with the time if there is one; null if the page has none.</summary>
    public static DateTimeOffset? FindPublicationDate(
        IHtmlDocument page,
        PageMetadata meta,
        ShownDates shown,
        Uri? address,
        DateTimeOffset? now
    )
    {
        var latest = (now ?? DateTimeOffset.MaxValue.AddDays(-3)).AddDays(2);
        // Such a page is not out yet, which its reader must learn. Much later years belong to other calendars.
        if (meta.IsPublishedReliable && (meta.Published - latest)?.TotalDays is > 0 and < 365)
            return meta.Published;
        var path = Usable(ParsePathDate(address));
        var published = Usable(meta.Published, from: 1600);
        // A non-standard name may mean the date on which the page was created, so a visible date takes precedence. A
        // difference of one day only comes from the time zone.
        if (
            published is { } told
            && !meta.IsPublishedReliable
            && Usable(shown.DateByHeadline) is { } visible
            && Math.Abs((visible.Date - told.Date).TotalDays) > 1
        )
            published = visible;
        if (published is { } moment)
            return ToLocalOffset(moment, [path, Usable(shown.DateByHeadline)]);
        return Usable(shown.DateByHeadline)
            ?? path
            ?? Usable(meta.UnspecifiedDate, from: 1600)
            ?? Usable(ParseFileNameDate(address))
            ?? Usable(shown.DateAboveHeadline)
            ?? Usable(shown.DateNearHeadline)
            ?? Usable(shown.LabelledDate)
            ?? Usable(shown.FirstTimeElementDate)
            ?? Usable(FindScriptDate(page))
            ?? Usable(meta.Updated);

        DateTimeOffset? Usable(DateTimeOffset? date, int from = FirstYear) =>
            date is { } day && day.Year >= from && day <= latest ? day : null;
    }

    // Metadata usually have the time in UTC, while the page has the local date. The time stays the same, but gets the
    // local offset.
    private static DateTimeOffset ToLocalOffset(DateTimeOffset published, DateTimeOffset?[] shown)
    {
        if (published.TimeOfDay == TimeSpan.Zero || published.Offset != TimeSpan.Zero)
            return published;
        foreach (var day in shown.OfType<DateTimeOffset>().Where(day => day.Date != published.Date))
        {
            var ahead = day.Date > published.Date;
            var offset = ahead
                ? TimeSpan.FromHours(Math.Ceiling((day.Date - published.DateTime).TotalHours))
                : TimeSpan.FromHours(Math.Floor((day.Date.AddDays(1) - published.DateTime).TotalHours - 0.001));
            if (offset >= TimeSpan.FromHours(-12) && offset <= TimeSpan.FromHours(14))
                return published.ToOffset(offset);
        }
        return published;
    }

    /// <summary>The day in an address like <c>/2020/04/28/</c>.</summary>
    public static DateTimeOffset? ParsePathDate(Uri? address) =>
        address is null ? null : ParseMatch(InPath().Match(address.AbsolutePath));

    // The date in an address like /28-04-2020-council-votes or /news_20200428. Its meaning is unclear.
    private static DateTimeOffset? ParseFileNameDate(Uri? address) =>
        address is null ? null : ParseMatch(InName().Match(address.AbsolutePath));

    private static DateTimeOffset? ParseMatch(Match match) =>
        match.Success
        && DateTimeOffset.TryParseExact(
            $"{match.Groups["y"].Value}-{match.Groups["m"].Value}-{match.Groups["d"].Value}",
            "yyyy-M-d",
            CultureInfo.InvariantCulture,
            DateTimeStyles.AssumeUniversal,
            out var day
        )
            ? PublicationZone.GetStartOfDay(day.Date)
            : null;

    // Pages that are built by a script contain its data.
    private static DateTimeOffset? FindScriptDate(IHtmlDocument page)
    {
        foreach (var script in page.Scripts.Take(100))
            if (
                script.TextContent is { Length: < 2_000_000 } text
                && Told().Match(text) is { Success: true } match
                && DateParser.Parse(match.Groups["date"].Value) is { } day
            )
                return day;
        return null;
    }

    [GeneratedRegex(
        @"/(?<y>(?:19|20)\d\d)[/-](?<m>0?[1-9]|1[0-2])[/-](?<d>0?[1-9]|[12]\d|3[01])(?=[/_-]|$)",
        RegexOptions.None,
        RegexTimeout.None
    )]
    private static partial Regex InPath();

    [GeneratedRegex(
        @"(?<!\d)(?<y>(?:19|20)\d\d)[/_-]?(?<m>0[1-9]|1[0-2])[/_-]?(?<d>0[1-9]|[12]\d|3[01])(?!\d)"
            + @"|(?<!\d)(?<d>0?[1-9]|[12]\d|3[01])[._-](?<m>0?[1-9]|1[0-2])[._-](?<y>20\d\d)(?!\d)",
        RegexOptions.None,
        RegexTimeout.None
    )]
    private static partial Regex InName();

    [GeneratedRegex(
        @"\\?""(?:(?:first[_-]?)?publish(?:ed|ing)?[_-]?(?:date|time|at|on)?|(?:date|time)[_-]?published"
            + @"|pub[_-]?date|publication[_-]?date|created[_-]?at)\\?""\s*:\s*\\?""(?<date>(?:19"
            + @"|20)\d\d-\d\d-\d\d[^""\\]{0,25})",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Told();
}
