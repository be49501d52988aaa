using Broadsheet.Content.Articles;
using Broadsheet.Formats.Articles;
using Broadsheet.Tests.Unit.Formats.Archives;
using Broadsheet.Text.Html;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>Markup over a limit is refused before or behind the parser, in a sentence that names the limit.</summary>
public sealed class HtmlLimitsTests
{
    private static string Repeat(string text, int count) => string.Concat(Enumerable.Repeat(text, count));

    private static string Numbered(string text, int count) =>
        string.Concat(Enumerable.Range(0, count).Select(number => text.Replace("#", $"{number}")));

    private static void AssertRefused(string body, string words)
    {
        var result = HtmlCleaner.Clean(body, null);
        Assert.False(result.Ok);
        Assert.Contains(words, result.Problem.Detail);
    }

    [Theory]
    [InlineData("<p>x")]
    [InlineData("<p>x</p>")]
    [InlineData("x<!---->")]
    [InlineData("x<!-- a -->")]
    [InlineData("x<?php ?>")]
    [InlineData("x<!doctype>")]
    [InlineData("x</ >")]
    [InlineData("<div></div>")]
    public void Too_many_tags_comments_and_declarations_are_refused(string part) =>
        AssertRefused("<p>" + Repeat(part, 20_001), "20,000 tags and comments");

    [Fact]
    public void A_text_longer_than_any_article_is_refused_before_it_is_parsed() =>
        AssertRefused("<p>" + Repeat("&amp;", 200_001) + "</p>", "1,000,000 characters between two tags");

    [Fact]
    public void Tags_after_an_unusually_closed_comment_count_towards_the_limit()
    {
        foreach (var comment in new[] { "<!----!>", "<!-->", "<!--->", "<!-- a --!>", "<!--a->--->" })
            AssertRefused(comment + Repeat("<p>x", 20_001), "20,000 tags");
    }

    [Theory]
    [InlineData("<svg><title>")]
    [InlineData("<svg><style>")]
    [InlineData("<math><xmp>")]
    [InlineData("<select><iframe>")]
    public void Tags_inside_embedded_SVG_or_MathML_count_towards_the_limit(string start) =>
        AssertRefused("<p>" + start + Repeat("<p>x", 20_001), "20,000 tags");

    [Fact]
    public void Tags_in_an_attribute_value_do_not_count_towards_the_limit() =>
        Assert.True(HtmlCleaner.Clean($"<p title=\"{Repeat("<p>", 30_000)}\">x</p>", null).Ok);

    [Theory]
    [InlineData("a#=1 ")]
    [InlineData("a#='x'")]
    [InlineData("a#/")]
    [InlineData("'# ")]
    [InlineData("a#=\">\" ")]
    public void A_tag_with_too_many_attributes_is_refused(string attribute) =>
        AssertRefused($"<p {Numbered(attribute, 201)}>x</p>", "200 attributes");

    [Fact]
    public void Markup_with_too_many_attributes_in_total_is_refused() =>
        AssertRefused(Repeat($"<p {Numbered("a# ", 150)}>x</p>", 700), "100,000 attributes");

    [Fact]
    public void White_space_in_a_tag_does_not_count_as_an_attribute() =>
        Assert.True(HtmlCleaner.Clean($"<p class=a{new string(' ', 10_000)}id=b>x</p>", null).Ok);

    [Theory]
    [InlineData("x<br>", 5_001)]
    [InlineData("<hr>x", 5_001)]
    [InlineData("<img src=x>", 10_001)]
    public void An_element_with_too_many_children_is_refused(string part, int count) =>
        AssertRefused(Repeat(part, count), "10,000 others directly in it");

    [Theory]
    // Every block opens them all again.
    [InlineData("<div><b a=#></div>x")]
    [InlineData("<p><b a=#>x")]
    [InlineData("<li><font color=#>x</li>")]
    // Within a table an end tag closes nothing outside.
    [InlineData("<b a=#><table></b></table>")]
    [InlineData("<i a=#><div><table></div></i></table>")]
    [InlineData("<u a=#><select></u></select>")]
    public void Too_many_unclosed_formatting_tags_are_refused(string part) =>
        AssertRefused(Numbered(part, 1_000), "open");

    [Fact]
    public void Unclosed_formatting_tags_count_again_in_every_later_block() =>
        AssertRefused($"<div>{Numbered("<b a=#>", 300)}</div>{Repeat("<p>x", 2_000)}", "open");

    [Fact]
    public void Closed_formatting_tags_do_not_count_towards_the_limit() =>
        Assert.True(HtmlCleaner.Clean(Numbered("<p><b a=#>x</b> <a href=#>y</a> <i>z</p></i>", 1_500), null).Ok);

    [Fact]
    public void Plain_text_with_too_many_lines_is_refused()
    {
        AssertRefused(Repeat("x\n", 10_002), "10,000 lines");
        Assert.True(HtmlCleaner.Clean(Repeat("x\n", 9_000), null).Ok);
    }

    [Fact]
    public void Overlong_headlines_are_refused_and_overlong_lists_are_cut()
    {
        var now = DateTimeOffset.UnixEpoch.AddYears(50);
        var defaults = new SourceDefaults { Key = "api", Name = "Paper" };
        var headline = ArticleNormalizer.ToArticle(
            new ArticleDraft { Headline = new string('x', 20_000), Body = "x" },
            defaults,
            now
        );
        Assert.StartsWith("The headline has 20,000 characters", headline.Problem!.Detail);
        var article = ArticleNormalizer.ToArticle(
            new ArticleDraft
            {
                Headline = "x",
                Body = "x",
                Standfirst = new string(' ', 1_000) + "y",
                Topics = [.. Enumerable.Range(0, 100_000).Select(number => $"Topic {number % 60}")],
            },
            defaults,
            now
        );
        Assert.Equal("y", article.Value!.Standfirst);
        Assert.Equal(50, article.Value.Topics.Count);
    }
}
