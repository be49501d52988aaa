namespace Broadsheet.Tests.Unit.Intake.ProcessingTime;

/// <summary>Hostile HTML trees that are just within the limits. Larger ones are refused before parsing.</summary>
internal static class HostileTrees
{
    // The limits are 20,000 tags, and 10,000 nodes in one element.
    private const int Parts = 4_500;

    private const string Page =
        "<html><head><title>Harbour</title></head><body><article><h1>The council votes on the harbour</h1>"
        + "<p>The council voted on Tuesday for the new harbour, and the mayor said that the work begins in May, before the boats come.</p>";

    public static readonly IReadOnlyList<HostileInput> All =
    [
        .. ForArticleAndPage("paragraphs", "<p>x</p>"),
        .. ForArticleAndPage("line breaks", "x<br>"),
        .. ForArticleAndPage("rules", "x<hr>"),
        .. ForArticleAndPage("list items", "<li>x"),
        .. ForArticleAndPage("cells", "<table><tr><td>x<td>y</table>", 2_500),
        .. ForArticleAndPage("terms", "<dt>x<dd>y"),
        .. ForArticleAndPage("emphasis", "<em>x</em> "),
        .. ForArticleAndPage("links without end", "<a href=x>y"),
        .. ForArticleAndPage("comments", "x<!---->"),
        .. ForArticleAndPage("declarations", "x<?a>"),
        .. ForArticleAndPage("bad nesting", "<b><p>x</b></p>"),
        .. ForArticleAndPage(
            "formatting of ten kinds left open",
            "<p>x",
            start: "<div><b a=1><b a=2><b a=3><i a=1><i a=2><i a=3><u><s><em><tt></div>"
        ),
        .. ForArticleAndPage("foster parents", "x<b>y</b>", start: "<table>"),
        .. ForArticleAndPage(
            "many attributes",
            "<p " + string.Concat(Enumerable.Range(0, 190).Select(number => $"a{number} ")) + ">x</p>"
        ),
        .. Nested("paragraphs in spans", "<span>", "<p>x</p>"),
        .. Nested("paragraphs in divisions", "<div class=\"teaser text\">", "<p>x</p>"),
        .. Nested("links in divisions", "<div class=breadcrumb>", "<a href=/x>y</a> "),
        .. Nested("pictures in figures", "<figure>", "<img src=/a.jpg>", "<blockquote>x</blockquote>"),
        .. Nested("captions in figures", "<figure><div>", "<img src=/a.jpg>x", levels: 110),
        .. ForArticleAndPage("tracked changes", "<del cite=mailto:a>x</del><ins cite=mailto:a>y</ins>"),
        .. ForArticleAndPage(
            "list paragraphs",
            "<p style='mso-list:l0 level1'><span style='mso-list:Ignore'>1.</span>x"
        ),
        .. Nested("text in styles", "<b style='font-weight:400;font-style:italic'>", "<u>x</u> "),
        .. Nested("text in emphasis", "<em>", "x "),
        .. Nested("text in bylines", "<span class=byline>", "word "),
        .. Nested(
            "names in authors",
            "<span itemprop=author>",
            "<i itemprop=name>xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx</i>"
        ),
        .. ForArticleAndPage(
            "cells in nested tables",
            "<tr><td>x",
            start: string.Concat(Enumerable.Repeat("<table><tr><td>", 90)) + "<table>"
        ),
        .. ForArticleAndPage(
            "words in headings within headings",
            "word ",
            100_000,
            string.Concat(Enumerable.Repeat("<h1><div>", 10))
        ),
    ];

    private static IEnumerable<HostileInput> Nested(
        string name,
        string level,
        string part,
        string end = "",
        int levels = 220
    ) => ForArticleAndPage(name, part, start: string.Concat(Enumerable.Repeat(level, levels)), end: end);

    private static IEnumerable<HostileInput> ForArticleAndPage(
        string name,
        string part,
        int parts = Parts,
        string start = "",
        string end = ""
    ) =>
        [
            new(
                EntryPoint.Article,
                $"body of {name}",
                "{\"headline\":\"x\",\"body\":\"<p>Text.</p>" + EscapeJson(start),
                EscapeJson(part),
                EscapeJson(end) + "\"}"
            )
            {
                MaxBytes = start.Length + parts * EscapeJson(part).Length,
            },
            new(EntryPoint.Page, $"page of {name}", Page + start, part, end + "</article></body></html>")
            {
                MaxBytes = Page.Length + start.Length + parts * part.Length,
            },
        ];

    private static string EscapeJson(string markup) => markup.Replace("\"", "\\\"", StringComparison.Ordinal);
}
