using System.Text;
using Broadsheet.Formats.Agency;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>Saved pages that lead to articles are refused; articles beside or around many headlines are not.</summary>
public sealed class SectionFrontTests
{
    private static readonly string[] Subjects =
    [
        "Ferry company",
        "Mayor of Lowmere",
        "Grain harbour",
        "School in Velm",
        "Coast guard",
        "Glass museum",
        "Night train",
        "Water board",
        "Second division",
        "Old lighthouse",
        "Island doctor",
        "Fire service",
    ];

    private const string Teaser = "The decision was made late on Tuesday, after nine hours of talks in the town hall.";

    private static string Repeat(Func<string, int, string> write) =>
        string.Concat(Subjects.Select((subject, index) => write($"{subject} expects a difficult winter", index)));

    private static readonly string Cards = Repeat(
        (headline, index) => $"<div class=card><h3><a href='/a/{index}'>{headline}</a></h3><p>{Teaser}</p></div>"
    );

    private static readonly string Links = Repeat(
        (headline, index) => $"<li><a href='https://paper.example/a/{index}'>{headline}</a></li>"
    );

    private static readonly string ForeignLinks = Repeat(
        (headline, index) => $"<li><a href='https://site{index}.example/'>{headline}</a></li>"
    );

    private static readonly string LinkedSections = Repeat(
        (headline, index) => $"<section><a href='/a/{index}'><h2>{headline}</h2><p>{Teaser}</p></a></section>"
    );

    private static readonly string Excerpts = Repeat(
        (headline, index) =>
            $"<article><h2><a href='/a/{index}'>{headline}</a></h2>"
            + $"<p>{Teaser} {Teaser} {Teaser} <a href='/a/{index}'>Read on</a></p></article>"
    );

    private static readonly string Briefs = Repeat(
        (headline, index) =>
            $"<h2>{headline}</h2><p>{Teaser}</p><p><a href='/a/{index}'>All about it: {headline}</a></p>"
    );

    private static string CreatePage(string head, string body) =>
        $"<!doctype html><html lang=en><head><title>The Paper</title>{head}</head><body>"
        + $"<nav><a href='/'>Home</a></nav><main>{body}</main><footer>© 2026 The Paper</footer></body></html>";

    public static TheoryData<string, string> Fronts =>
        new()
        {
            { "", $"<h1>Politics</h1>{Cards}" },
            { "", $"<h1>THE PAPER</h1><ul>{Links}</ul>" },
            { "", $"<ul>{ForeignLinks}</ul>" },
            { "<meta property='og:type' content='website'>", $"<h1>Latest</h1>{LinkedSections}" },
            { "", $"<h1>Archive: May</h1><p>All that was said here in May.</p>{Excerpts}" },
            {
                "<script type='application/ld+json'>{\"@type\":\"CollectionPage\"}</script>",
                "<h1>The long dispute about the grain harbour</h1>"
                    + $"<p>All our reports about the harbour, the newest one first.</p>{Cards}"
            },
            { "", $"<h1>World</h1>{Cards}<h2>The news of the day in your mailbox</h2><p>{Teaser}</p>" },
        };

    [Theory]
    [MemberData(nameof(Fronts))]
    public void A_section_front_is_refused(string head, string body)
    {
        var page = DocumentReader.Read(Encoding.UTF8.GetBytes(CreatePage(head, body)), "text/html");
        Assert.Contains("list of headlines", page.Problem?.Detail ?? "");
    }

    public static TheoryData<string, string> Articles =>
        new()
        {
            { "", $"<h1>Bridge near Velm is closed</h1><p>{Teaser}</p><h2>More</h2>{Cards}" },
            { "", $"<div><ul>{Links}</ul></div><h2>Bridge near Velm is closed</h2>Trains wait. {Teaser}" },
            { "", $"<article><h1>What we read this week</h1><ul>{ForeignLinks}</ul></article>" },
            { "", $"<div>Bridge closed</div><p>It is shut.</p><p>Trains wait.</p><p>Buses run.</p><ul>{Links}</ul>" },
            { "", $"<article><h1>Bridge closed</h1><h3>No trains to Velm until the end of May</h3></article>{Cards}" },
            { "", $"<h1>News in brief</h1>{Briefs}" },
            { "<meta property='og:type' content='article'>", $"<h1>The week</h1><p>{Teaser}</p>{Cards}" },
            {
                "<script type='application/ld+json'>{\"@type\":\"LiveBlogPosting\",\"headline\":\"Storm\"}</script>",
                $"<h1>Storm</h1>{Excerpts}"
            },
            { "", $"<h1>Rückblick</h1><p>{string.Join(' ', Enumerable.Repeat(Teaser, 7))}</p>{Cards}" },
        };

    [Theory]
    [MemberData(nameof(Articles))]
    public void An_article_among_many_headlines_is_read(string head, string body)
    {
        var page = DocumentReader.Read(Encoding.UTF8.GetBytes(CreatePage(head, body)), "text/html");
        Assert.True(page.Ok, page.Problem?.Detail);
    }

    private static readonly string TextCards = Repeat((headline, _) => $"{headline}\n{Teaser}\n2 hours ago\n\n");

    [Fact]
    public void A_section_front_that_was_saved_as_text_is_doubted() =>
        Assert.Contains(SavedTextSample.ReadDraft($"The Paper\nPolitics\n\n{TextCards}").Doubts, doubt =>
            doubt.Contains("list of headlines")
        );

    [Fact]
    public void An_article_among_many_headlines_that_was_saved_as_text_is_read()
    {
        var text =
            $"Bridge near Velm is closed\nBy Mara Velde\n\n{Teaser} {Teaser}\n\n{Teaser} {Teaser}\n\n"
            + $"Read more\n\n{TextCards}";
        var draft = SavedTextSample.ReadDraft(text);
        Assert.Equal("Bridge near Velm is closed", draft.Headline);
        Assert.Contains("teasers of other articles", Assert.Single(draft.Doubts));
    }
}
