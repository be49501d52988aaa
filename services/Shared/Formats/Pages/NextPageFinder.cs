using System.Globalization;
using System.Text.RegularExpressions;
using AngleSharp.Html.Dom;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Text;

namespace Broadsheet.Formats.Pages;

/// <summary>
/// Finds the next page of an article that is split over several. Its address differs from that of this page only by a
/// number: <c>/story?page=2</c>, <c>/story/2</c>, <c>/story-p2.html</c>. <c>rel="next"</c> alone is not enough, because
/// blogs use it for the next article.
/// </summary>
internal static partial class NextPageFinder
{
    private const int MaxLinks = 2_000;

    /// <summary>The next page, or null if the page links to none.</summary>
    /// <param name="page">The page.</param>
    /// <param name="address">Its address.</param>
    /// <param name="baseAddress">Base of its relative addresses.</param>
    public static NextPage? Find(IHtmlDocument page, Uri address, Uri baseAddress) =>
        page.QuerySelectorAll("link[rel~='next'][href], a[href]")
            .Take(MaxLinks)
            .Select(link => link.GetAttribute("href")!)
            .Where(link => link.Any(char.IsAsciiDigit))
            .Select(link => WebAddress.Resolve(link, baseAddress))
            .OfType<Uri>()
            .Where(target => target.Host == address.Host)
            .Select(target => Compare(address.PathAndQuery, target))
            .FirstOrDefault(next => next is not null);

    private static NextPage? Compare(string here, Uri target)
    {
        var there = target.PathAndQuery;
        var start = here.AsSpan().CommonPrefixLength(there);
        // Numbers are compared as a whole.
        if (IsDigitAt(here, start) || IsDigitAt(there, start))
            while (start > 0 && char.IsAsciiDigit(there[start - 1]))
                start--;
        var end = 0;
        while (
            end < Math.Min(here.Length, there.Length) - start
            && here[^(end + 1)] == there[^(end + 1)]
            && !char.IsAsciiDigit(there[^(end + 1)])
        )
            end++;
        var (old, added) = (here[start..^end], there[start..^end]);
        if (!PageMark().IsMatch(added) || old.Length > 0 && !PageMark().IsMatch(old))
            return null;
        var (from, to) = (old.Length == 0 ? 1 : ReadNumber(old), ReadNumber(added));
        return to == from + 1 ? new NextPage(target, to) : null;
    }

    private static bool IsDigitAt(string text, int index) => index < text.Length && char.IsAsciiDigit(text[index]);

    private static int ReadNumber(string mark) =>
        int.Parse(string.Concat(mark.Where(char.IsAsciiDigit)), CultureInfo.InvariantCulture);

    [GeneratedRegex(
        @"^[/?&,._-]{0,2}(?:page|paged|pagina|seite|pag|pg|p|s)?[/=,._-]?\d{1,2}/?$",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex PageMark();
}
