using System.Text;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using Broadsheet.Content.Articles;
using Broadsheet.Formats.Articles;
using Broadsheet.Tests.Unit.Formats.Archives;
using Broadsheet.Text.Html;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>The cleaner neither joins, splits, adds nor drops the words that a browser shows.</summary>
public sealed class VisibleWordsTests
{
    private static readonly string[] Texts = ["now", "here", "né", "&amp;", "港", " ", " ", "\n\t", "&nbsp;", "<br>"];

    private static readonly string[] Tags = (
        "em,i,b,strong,span,u,font,sup,code,mark,q,a,a href='https://paper.example/',span style='font-weight:bold',"
        + "span style='display:block',p,div,h2,h5,blockquote,section,pre,figure,ul>li,dl>dt,table>tr>td"
    ).Split(',');

    private static readonly HashSet<string> Blocks =
    [
        .. "br hr p div h1 h2 h3 h4 h5 h6 blockquote section pre figure figcaption ul ol li dl dt dd table td th".Split(
            ' '
        ),
    ];

    [Theory]
    [InlineData("now<em> </em>here", "now here")]
    [InlineData("<b>not</b><i> able</i>", "<strong>not</strong> <em>able</em>")]
    [InlineData("a<b><i> way</i></b>", "a <strong><em>way</em></strong>")]
    [InlineData("one <b><br>two</b>", "one <strong><br>two</strong>")]
    [InlineData("un<em>able</em> to <b> sail</b>", "un<em>able</em> to <strong>sail</strong>")]
    public void Inline_markup_keeps_spaces_and_adds_none(string html, string expected) =>
        Assert.Equal($"<p>{expected}</p>", HtmlCleaner.Clean($"<p>{html}</p>", null).Value!.Html);

    [Fact]
    public void Random_markup_has_the_same_words_after_cleaning()
    {
        foreach (var html in CreateBodies().OrderBy(html => html.Length))
        {
            var clean = HtmlCleaner.Clean(html, null).Value!.Html;
            Assert.True(ReadWords(html) == ReadWords(clean), $"{html}\nbecame\n{clean}");
        }
    }

    // The expected value comes from an earlier release. Another one means that an upgrade doubles articles.
    [Fact]
    public void Articles_without_guid_or_link_keep_their_ids()
    {
        var defaults = new SourceDefaults
        {
            Key = "paper",
            Name = "Paper",
            Language = "en",
            Forgiving = true,
        };
        var ids = CreateBodies()
            .Select(html => new ArticleDraft { Headline = "now here", Body = html })
            .Select(draft => ArticleNormalizer.ToArticle(draft, defaults, DateTimeOffset.UnixEpoch).Value!.Id);
        Assert.Equal("62277vbirj2bbti3", ArticleIdentity.GetId("", string.Concat(ids), null, "", ""));
    }

    private static IEnumerable<string> CreateBodies() =>
        Enumerable
            .Range(0, 3_000)
            .Select(seed => $"<div>{CreateMarkup(new Random(seed), 1 + seed % 4)}</div>")
            .Append("<h2>now<em> here</em></h2><p>The headline is repeated.</p>");

    private static string CreateMarkup(Random random, int depth)
    {
        var html = new StringBuilder();
        for (var count = random.Next(1, 5); count > 0; count--)
            if (depth == 0 || random.Next(2) == 0)
                html.Append(Texts[random.Next(Texts.Length)]);
            else
            {
                var tags = Tags[random.Next(Tags.Length)].Split('>');
                html.AppendJoin("", tags.Select(tag => $"<{tag}>"))
                    .Append(CreateMarkup(random, depth - 1))
                    .AppendJoin("", Enumerable.Reverse(tags).Select(tag => $"</{tag.Split(' ')[0]}>"));
            }
        return html.ToString();
    }

    private static string ReadWords(string html) =>
        string.Join(
            ' ',
            ReadText(new HtmlParser().ParseDocument(html).Body!)
                .Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)
        );

    private static string ReadText(INode node)
    {
        if (node is not IElement element)
            return (node as IText)?.Data ?? "";
        var gap = Blocks.Contains(element.LocalName) || element.GetAttribute("style") == "display:block" ? " " : "";
        return gap + string.Concat(element.ChildNodes.Select(ReadText)) + gap;
    }
}
