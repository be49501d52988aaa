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
    [InlineData("https://paper.example/media/a.jpg", true)]
    [InlineData("https://paper.example.counter.example/a.gif", false)]
    public void Only_the_sites_own_pictures_stay(string url, bool stays)
    {
        var site = new SiteOptions { Address = "https://paper.example" };

        var html = MailBody.Prepare($"<p>Before<img src=\"{url}\" alt=\"a > b\">after</p>", site, "#000").ToString();

        Assert.Equal(stays, html.Contains(url, StringComparison.Ordinal));
        Assert.Equal("Beforeafter\n", MailBody.ToText(SafeHtml.FromTrusted(html)));
    }
}
