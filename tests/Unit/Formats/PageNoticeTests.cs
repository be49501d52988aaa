using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Pages;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>Dialogs, offers and other stories leave a page by their structure; its own paragraphs stay.</summary>
public sealed class PageNoticeTests
{
    private const string Headline = "Council votes to reopen the harbour";
    private const string Title = $"<h1>{Headline}</h1>";
    private const string Report = "<p>The council of Lowmere voted on Tuesday to reopen the old grain harbour.</p>";
    private const string Work = "<p>Work will begin in autumn and is expected to cost nine million crowns.</p>";
    private const string Text = Report + Work + Report + Work + Report + Work;
    private const string Other =
        "<p>A pair of otters has moved in below the third lock, and the keeper feeds them.</p>";

    private static ArticleDraft Read(string body, string head = $"<title>{Headline}</title>")
    {
        var result = HtmlPageReader.Read(
            $"<!doctype html><html><head>{head}</head><body>{body}</body></html>",
            new Uri("https://paper.example/harbour")
        );
        Assert.True(result.Ok, result.Problem?.Detail);
        return result.Value;
    }

    [Theory]
    [InlineData("div role='dialog'")]
    [InlineData("div role='alertdialog'")]
    [InlineData("section aria-modal='true'")]
    [InlineData("dialog open")]
    [InlineData("div id='x-consent-sdk'")]
    public void A_dialog_is_dropped_even_if_it_is_longer_than_the_report(string tag)
    {
        var prose = string.Concat(Enumerable.Repeat(Other, 20));
        var dialog = $"<{tag}><h1>A question before you read</h1>{prose}<button>Yes</button></{tag.Split(' ')[0]}>";
        var draft = Read($"{dialog}<div aria-hidden='true'>{Title}{Report}</div>", head: "");
        Assert.Equal((Headline, Report), (draft.Headline, draft.Body));
        Assert.Empty(draft.Doubts);
    }

    [Fact]
    public void A_consent_banner_is_dropped_although_a_script_was_to_add_its_buttons()
    {
        var banner = $"<div id='cookie-consent'>{string.Concat(Enumerable.Repeat(Other, 20))}</div>";

        Assert.Equal(Report, Read($"{banner}<div>{Title}{Report}</div>").Body);
    }

    [Theory]
    [InlineData("role='dialog'")]
    [InlineData("class='consent-pending'")]
    public void An_article_that_is_shown_in_a_dialog_is_read(string attribute) =>
        Assert.Contains(Text, Read($"<div {attribute}><button>Close</button>{Title}{Text}</div>").Body);

    [Theory]
    [InlineData("Copyright in the charts lies with the province, a judge ruled.")]
    [InlineData("Already a subscriber? Then the ferry ticket is free, the publisher says.")]
    [InlineData("We need your consent to dredge, the council wrote to the owners.")]
    [InlineData("Follow us on Telegram, the strikers told the town.")]
    [InlineData("Terms were not disclosed.")]
    [InlineData("It closed on 3 May 1984.")]
    [InlineData("We use cookies as ballast, the baker joked.")]
    public void A_paragraph_is_never_removed_for_its_words(string words)
    {
        var paragraph = $"<p>{words}</p>";
        foreach (var text in new[] { paragraph + Text, Text + paragraph + Text, Text + paragraph })
        foreach (var html in new[] { text, text.Replace("<p>", "<div class=b><p>").Replace("</p>", "</p></div>") })
        {
            var draft = Read($"<article>{Title}{html}</article>");
            Assert.Contains(paragraph, draft.Body);
            Assert.Empty(draft.Changes.Concat(draft.Doubts));
        }
    }

    [Theory]
    [InlineData("<div class=x><p>You have reached your limit of free articles this month.</p></div>", "your limit")]
    [InlineData("<div class=x><p>Hier steht ein externer Inhalt, den ein Videodienst liefert.</p></div>", "externer")]
    [InlineData("<div class=x>Contenu réservé aux abonnés</div>", "réservé")]
    [InlineData("<div class=x><p>続きは会員限定です。</p></div>", "会員限定")]
    [InlineData("<div><p>Tämän sisällön näyttäminen vaatii suostumuksesi.</p><input type=checkbox></div>", "sisällön")]
    [InlineData("<div class=paywall><p>Läs hela artikeln för en krona.</p><button>Köp</button></div>", "krona")]
    [InlineData("<p>Advertisement</p>", "Advertisement")]
    [InlineData($"<article><h2><a href='/2'>Otters are back in the Selm</a></h2>{Other}{Other}</article>", "tters")]
    public void A_box_of_its_own_is_removed_and_listed(string box, string words)
    {
        var draft = Read($"<article>{Title}{Text}{box}</article>");
        Assert.Equal(Text, draft.Body!.Replace("<p></p>", ""));
        Assert.Contains(words, Assert.Single(draft.Changes));
    }

    [Theory]
    [InlineData("<p class=paywall>The otters were seen by the keeper of the third lock.</p>")]
    [InlineData("<p class=paywall>The otters left.</p>")]
    [InlineData($"<div class=paywall>{Other}{Other}<button>Print</button></div>")]
    [InlineData("<div class=facts><p>The journal about otters has 4,000 subscribers in the town.</p></div>")]
    [InlineData("<div><ul><li><input type=checkbox>Count the otters before the lock is opened again.</ul></div>")]
    [InlineData($"<section><h2>More about the river</h2>{Other}</section>")]
    [InlineData($"<article><h2><a href='/harbour?post=2'>Otters are back in the Selm</a></h2>{Other}</article>")]
    [InlineData($"<article><h2><a href='https://zoo.example/'>The zoo of the upper Selm</a></h2>{Other}</article>")]
    public void Text_that_resembles_a_box_or_another_story_stays(string part) =>
        Assert.Contains("otters", Read($"<article>{Title}{Text}{part}{Text}</article>").Body);

    [Theory]
    [InlineData(1)]
    [InlineData(9)]
    public void A_text_in_several_equal_wrappers_is_read_whole(int firstLength)
    {
        string[] parts = [string.Concat(Enumerable.Repeat(Report, firstLength)), Work, Other];
        var rows = parts.Select(part => $"<div class=rail-row><div class='rail-row__a story-text'>{part}</div></div>");
        var body = Read($"<main>{Title}{string.Concat(rows)}</main>").Body;
        Assert.All(parts, part => Assert.Contains(part, body));
    }

    [Theory]
    [InlineData("")]
    [InlineData("<div><img src='/b.jpg'></div>")]
    [InlineData("<footer><p>The Paper has been printed in Lowmere since the year 1880.</p></footer>")]
    public void A_page_without_text_is_doubtful(string rest) =>
        Assert.Contains(
            "No article text",
            Assert.Single(Read(Title + rest, "<meta name='description' content='Ships may return.'>").Doubts)
        );

    [Theory]
    [InlineData("Just a moment...")]
    [InlineData("Error 404: Page not found")]
    [InlineData("Access denied")]
    [InlineData("Seite nicht gefunden")]
    public void The_title_of_an_error_page_is_doubtful_only_above_next_to_no_text(string title)
    {
        Assert.Contains("instead of the article", Assert.Single(Read($"<h1>{title}</h1>{Work}", "").Doubts));
        Assert.Empty(Read($"<h1>{title}</h1>{Text}", "").Doubts);
    }

    [Theory]
    [InlineData("<p>Closed until 30 June 2035</p>", true)]
    [InlineData("<p>30 June 2025</p>", false)]
    [InlineData("<p>By Mara Velde, 30 June 2025</p>", false)]
    [InlineData("<p>Posted <time>30 June 2025</time></p>", false)]
    public void A_first_paragraph_with_a_date_stays_and_a_date_line_goes(string line, bool stays) =>
        Assert.Equal(stays, Read($"<article>{Title}{line}{Text}</article>").Body!.Contains("30 June"));

    [Fact]
    public void The_words_of_a_paywall_below_next_to_no_text_are_doubtful() =>
        Assert.Contains(
            "may be incomplete",
            Assert.Single(Read($"{Title}{Report}<p>This article is only available to subscribers.</p>").Doubts)
        );
}
