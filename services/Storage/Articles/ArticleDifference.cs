using System.Net;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Text;
using Broadsheet.Text.Charts;

namespace Broadsheet.Storage.Articles;

/// <summary>The difference between two versions: the words of the text, and a table of the other members.</summary>
/// <param name="From">The earlier version.</param>
/// <param name="To">The later version.</param>
/// <param name="Text">All words of headline, standfirst and body, in order.</param>
/// <param name="Members">Other members that differ.</param>
internal sealed partial record ArticleDifference(
    int From,
    int To,
    IReadOnlyList<TextChange> Text,
    IReadOnlyList<MemberChange> Members
)
{
    /// <summary>Whether a long rewritten passage is shown as removed and added as a whole.</summary>
    public bool IsCoarse { get; init; }

    /// <summary>Compares two versions.</summary>
    public static ArticleDifference Compare(Article from, Article to, CancellationToken cancellation = default)
    {
        var comparer = new TextComparer(cancellation);
        var (before, after) = (
            JsonSerializer.SerializeToNode(from, JsonDefaults.Options)!,
            JsonSerializer.SerializeToNode(to, JsonDefaults.Options)!
        );
        return new(
            from.Version,
            to.Version,
            comparer.Compare(ToText(from), ToText(to)),
            [
                .. ArticleMerge
                    .FindChanges(from, to)
                    .Except(ArticleMerge.TextFields)
                    .Select(member => new MemberChange(
                        member,
                        before[member]?.DeepClone(),
                        after[member]?.DeepClone()
                    )),
                .. CompareLinks(from, to),
                .. CompareCharts(from, to),
            ]
        )
        {
            IsCoarse = comparer.IsCoarse,
        };
    }

    /// <summary>The paragraphs in which words differ, as HTML for readers; null if there are none.</summary>
    public static string? ShowChangedParagraphs(Article from, Article to)
    {
        var text = new TextComparer(CancellationToken.None).Compare(ToText(from), ToText(to));
        var changed = WriteParagraphs(text)
            .Where(paragraph => paragraph.Contains('<', StringComparison.Ordinal))
            .ToList();
        return changed.Count == 0 ? null : $"<p>{string.Join("</p><p>", changed)}</p>";
    }

    /// <summary>The difference as the API sends it.</summary>
    public VersionDifference ToContract() => new(From, To, Text, Members, IsCoarse);

    /// <summary>The difference as a fragment of HTML with <c>del</c> and <c>ins</c>.</summary>
    public string ToHtml()
    {
        var html = new StringBuilder("<div class=\"diff\"><p>");
        html.AppendJoin("</p><p>", WriteParagraphs(Text)).Append("</p>");
        if (Members.Count > 0)
        {
            html.Append("<table>");
            foreach (var member in Members)
                html.Append("<tr><th scope=\"row\">")
                    .Append(WebUtility.HtmlEncode(member.Member))
                    .Append("</th><td><del>")
                    .Append(WebUtility.HtmlEncode(member.From?.ToJsonString(JsonDefaults.Options)))
                    .Append("</del></td><td><ins>")
                    .Append(WebUtility.HtmlEncode(member.To?.ToJsonString(JsonDefaults.Options)))
                    .Append("</ins></td></tr>");
            html.Append("</table>");
        }
        return html.Append("</div>").ToString();
    }

    // An element must not span paragraphs, so each line of a run gets its own.
    private static string[] WriteParagraphs(IEnumerable<TextChange> text) =>
        string.Concat(
                text.Select(change =>
                    string.Join(
                        '\n',
                        WebUtility
                            .HtmlEncode(change.Text)
                            .Split('\n')
                            .Select(line =>
                                line.Length == 0 || change.Kind == "same" ? line
                                : change.Kind == "added" ? $"<ins>{line}</ins>"
                                : $"<del>{line}</del>"
                            )
                    )
                )
            )
            .Split('\n');

    private static IEnumerable<MemberChange> CompareLinks(Article from, Article to)
    {
        var (before, after) = (FindLinks(from), FindLinks(to));
        if (!before.SequenceEqual(after))
            yield return new("links", JsonSerializer.SerializeToNode(before), JsonSerializer.SerializeToNode(after));
    }

    private static IEnumerable<MemberChange> CompareCharts(Article from, Article to)
    {
        var before = ChartMarkup.ListSettings(from.Body);
        var after = ChartMarkup.ListSettings(to.Body);
        if (!before.SequenceEqual(after))
            yield return new("charts", JsonSerializer.SerializeToNode(before), JsonSerializer.SerializeToNode(after));
    }

    // The cleaner writes the URL of a link or picture as its first attribute.
    private static List<string> FindLinks(Article article) =>
        [
            .. Tag()
                .Matches(article.Body)
                .Select(tag => tag.Value.Split('"'))
                .Where(parts => parts[0] is "<a href=" or "<img src=")
                .Select(parts => WebUtility.HtmlDecode(parts[1])),
        ];

    private static string ToText(Article article) =>
        TextComparer.ToLines(article.Headline, article.Standfirst, article.Body);

    [GeneratedRegex("<[^<>]*>", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Tag();
}
