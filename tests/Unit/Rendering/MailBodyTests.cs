using Broadsheet.Rendering.Newsletters;
using Broadsheet.Site;
using Broadsheet.Web;
using Xunit;

namespace Broadsheet.Tests.Unit.Rendering;

/// <summary>An article's markup in the two parts of a mail.</summary>
public sealed class MailBodyTests
{
    [Theory]
    [InlineData("<h2>A &amp; B</h2><p>One<br>two &lt;i&gt;</p>", "A & B\n\nOne\ntwo <i>\n")]
    [InlineData(
        "<p><a title=\"a > b\" href=\"https://x.org/?a=1&amp;b\">See</a>.</p>",
        "See <https://x.org/?a=1&b>.\n"
    )]
    [InlineData("<ul><li>a</li><li>b</li></ul><table><tr><td>1</td><td>2</td></tr></table>", "- a\n- b\n\n1 2\n")]
    public void The_text_part_has_the_words_paragraphs_and_links(string html, string text) =>
        Assert.Equal(text, MailBody.ToText(SafeHtml.FromTrusted(html)));

    [Theory]
    [InlineData("<p><strong><a href=\"OPEN\">Ferry</a></strong><br></p>", "[card]")]
    [InlineData("<p>See <a href=\"OPEN\">this</a></p>", null)]
    [InlineData("<p><a href=\"OPEN\">a</a> and <a href=\"OPEN\">b</a></p>", null)]
    [InlineData("<ul><li><a href=\"OPEN\">Ferry</a></li></ul>", null)]
    [InlineData("<p><a href=\"https://else.example/articles/heldheldheldheld\">Theirs</a></p>", null)]
    [InlineData(
        "<p><a href=\"HELD\"><em>Secret</em></a></p><ul><li><a href=\"HELD\">Secret</a></li></ul>",
        "<ul></ul>"
    )]
    [InlineData("<p>Soon:<br>HELD. Now: OPEN.</p>", "<p>Soon:<br>. Now: OPEN.</p>")]
    [InlineData("<p>As <a href=\"HELD\">we said</a>: <a href=\"HELD\">HELD</a></p>", "<p>As we said: </p>")]
    public void A_link_by_itself_is_a_card_and_none_leads_to_a_story_that_is_not_public(string html, string? expected)
    {
        var body = html.Replace("OPEN", "https://paper.example/articles/openopenopenopen")
            .Replace("HELD", "https://paper.example/news/2027/01/01/secret-heldheldheldheld");
        var links = new StoryLinks(body, new() { Address = "https://paper.example" });
        var open = new Broadsheet.Contracts.Article
        {
            Id = "openopenopenopen",
            Language = "en",
            Section = ["News"],
            Headline = "Ferry",
            Body = "",
            FirstPublished = default,
            Updated = default,
            Source = null!,
        };

        Assert.Equal(
            expected?.Replace("OPEN", "https://paper.example/articles/" + open.Id) ?? body,
            links.Resolve([open], _ => SafeHtml.FromTrusted("[card]")).Body
        );
    }

    [Theory]
    [InlineData("https://paper.example/media/a.jpg", true)]
    [InlineData("https://paper.example.counter.example/a.gif", false)]
    public void Only_the_sites_own_pictures_stay(string url, bool stays)
    {
        var site = new SiteOptions { Address = "https://paper.example" };

        var html = MailBody
            .Prepare($"<p>Before<img src=\"{url}\" alt=\"a > b\">after</p>", site, "#000", [])
            .ToString();

        Assert.Equal(stays, html.Contains(url, StringComparison.Ordinal));
        Assert.Equal("Beforeafter\n", MailBody.ToText(SafeHtml.FromTrusted(html)));
    }
}
