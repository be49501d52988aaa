using System.Net;

namespace Broadsheet.Contracts;

/// <summary>A table or chart in an article's text.</summary>
/// <param name="Id">Stays with the table while others come and go. See <see cref="Article.TableIds"/>.</param>
/// <param name="Html">Its cleaned markup.</param>
public sealed record ArticleTable(int Id, string Html)
{
    private const string End = "</table>";
    private const int NamingCells = 4;

    /// <summary>The tables of a cleaned body, which has none within another.</summary>
    /// <param name="body">The body.</param>
    /// <param name="ids">The article's <see cref="Article.TableIds"/>.</param>
    public static List<ArticleTable> List(string body, IReadOnlyList<int>? ids)
    {
        var tables = new List<ArticleTable>();
        var start = body.IndexOf("<table", StringComparison.Ordinal);
        while (start >= 0)
        {
            var close = body.IndexOf(End, start, StringComparison.Ordinal);
            var end = close < 0 ? body.Length : close + End.Length;
            tables.Add(new(ids?.ElementAtOrDefault(tables.Count) ?? tables.Count + 1, body[start..end]));
            start = body.IndexOf("<table", end, StringComparison.Ordinal);
        }
        return tables;
    }

    /// <summary>Its caption as plain text; null if it has none.</summary>
    public string? FindCaption() =>
        Html.IndexOf("</caption>", StringComparison.Ordinal) is >= 0 and var end ? ReadText(Html[..end]) : null;

    /// <summary>The plain text of its cells that have any.</summary>
    public IEnumerable<string> ListCells() =>
        Html.Split("</caption>")[^1]
            .Split(["</td>", "</th>"], StringSplitOptions.None)
            .Select(ReadText)
            .Where(text => text != "");

    /// <summary>Its caption, or else its first cells.</summary>
    public string Describe() => FindCaption() ?? string.Join(" | ", ListCells().Take(NamingCells));

    // In cleaned markup, only tags have angle brackets.
    private static string ReadText(string html) =>
        WebUtility.HtmlDecode(string.Concat(html.Split('<').Select(part => part[(part.IndexOf('>') + 1)..]))).Trim();
}
