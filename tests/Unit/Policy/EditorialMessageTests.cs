using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Ingestion.Policy;
using Broadsheet.Tests.Unit.Formats;
using Xunit;
using static Broadsheet.Tests.Unit.Formats.WireSample;

namespace Broadsheet.Tests.Unit.Policy;

/// <summary>Messages to editors and kills in words go to review, and change nothing else.</summary>
public sealed class EditorialMessageTests
{
    [Theory]
    [InlineData("wire", "EDITORS: Our budget for Tuesday")]
    [InlineData("wire", "ADVISORY-Northlight poll on rates moves at 0900 GMT")]
    [InlineData("ap", "BC-AP News Digest 6 am")]
    [InlineData("reuters", "Reuters World News Schedule at 1000 GMT")]
    [InlineData("dpa", "dpa-Nachrichtenplan für Dienstag, 5. Mai")]
    [InlineData("afp", "Prévisions du mardi 5 mai")]
    [InlineData("afp", "PREVISIONS AFP")]
    [InlineData("wire", "Previsiones informativas para el martes")]
    [InlineData("wire", "AVISO A LOS CLIENTES")]
    [InlineData("wire", "HOLD HOLD HOLD")]
    [InlineData("wire", "This is a test")]
    [InlineData("wire", "WITHDRAWAL: Ferry talks")]
    public void An_agencys_message_goes_to_review_under_its_profile_and_is_news_elsewhere(
        string profile,
        string headline
    )
    {
        var document = WriteNitf(headline, "<p>The ferry talks begin at nine.</p>");
        Assert.NotEmpty(ReadDoubts(document, profile: profile));
        Assert.Equal(headline, ReadSingle(document).Headline);
    }

    [Theory]
    [InlineData("Attention editors")]
    [InlineData("Achtung Redaktionen: Neuer Termin")]
    [InlineData("Avis aux rédactions")]
    [InlineData("Avviso alle redazioni")]
    [InlineData("Let op redacties: persmoment verplaatst")]
    [InlineData("Till redaktionerna")]
    [InlineData("TEST - please ignore")]
    public void A_headline_that_addresses_editors_goes_to_review(string headline) =>
        Assert.Contains("message to editors", ReadDoubts(WriteNitf(headline, "<p>The talks begin at nine.</p>")));

    [Theory]
    [InlineData("Tsunami advisory for the north coast")]
    [InlineData("Budget: what changes for families")]
    [InlineData("Prévisions du gouvernement : une croissance de 1 %")]
    [InlineData("Editor's note: why we changed our name")]
    [InlineData("Test: the new electric ferry")]
    [InlineData("Kill Bill returns to cinemas")]
    [InlineData("KILL THE LIGHTS: town goes dark for an hour")]
    [InlineData("Mandatory kill orders anger farmers")]
    [InlineData("Annulation du festival de Lowmere")]
    [InlineData("ANNULE ET REMPLACE - Le pont est ouvert")]
    [InlineData("ANNULÉ : le festival de jazz de Lowmere")]
    [InlineData("KILLED: two climbers on the north face")]
    [InlineData("Attention: strong winds on Tuesday")]
    [InlineData("Achtung: Händler ruft Spielzeug zurück")]
    [InlineData("Bill to limit cruise ships withdrawn")]
    public void News_with_similar_words_is_published(string headline) =>
        Assert.Equal(
            ArticleStatus.Published,
            ReadSingle(WriteNitf(headline, "<p>The ferry talks begin at nine.</p>", "AP")).Status
        );

    [Theory]
    [InlineData("BC-US--Ferry-Talks, KILL", "The earlier text is wrong.")]
    [InlineData("MANDATORY KILL", "Editors: Kill the story slugged Ferry-Talks that moved at ten.")]
    [InlineData("STORNO", "Die Meldung „Ferry Talks“ wird zurückgezogen.")]
    public void A_kill_that_names_its_article_by_slug_leads_to_the_search_for_it(string headline, string text) =>
        Assert.Contains(
            "ferry talks",
            PublicationPolicy
                .Decide(new ArticleDraft { Headline = headline, Body = $"<p>{text}</p>" }, new(), "UTC", Now)
                .KillSearches!
        );

    [Theory]
    [InlineData("MANDATORY KILL: Ferry talks", "The earlier text is wrong.")]
    [InlineData("BULLETIN KILL", "The earlier text is wrong.")]
    [InlineData("ANNULATION: Ferry talks", "The earlier text is wrong.")]
    [InlineData("Annule", "The earlier text is wrong.")]
    [InlineData("Zurückgezogen", "The earlier text is wrong.")]
    [InlineData("ACHTUNG: Meldung „Gespräche über Fähre“ zurückgezogen", "The earlier text is wrong.")]
    [InlineData("Ferry talks", "Editors: Please kill the story Ferry-Talks, sent at 0900.")]
    [InlineData("Ferry talks", "A kill is mandatory.")]
    [InlineData("Fähre", "Achtung: Die dpa-Meldung „Gespräche über Fähre“ (dpa 0123) wird zurückgezogen.")]
    [InlineData("Ferry", "Prière de ne pas tenir compte de notre dépêche sur le ferry.")]
    public void A_kill_in_words_goes_to_review_and_withdraws_nothing(string headline, string text)
    {
        var draft = Assert.Single(ReadAll(WriteNitf(headline, $"<p>{text}</p>", "AP")).Items);
        Assert.Equal((ArticleStatus.Published, headline), (draft.Status, draft.Headline));
        Assert.Contains("take an article back", Assert.Single(draft.Doubts));
    }

    [Fact]
    public void A_kill_by_telegram_goes_to_review()
    {
        const string Telegram =
            "ZCZC dpa157 3 pl 40 dpa 0157\nUS-Ferry/\nKILL KILL KILL =\n"
            + "Please kill item dpa 123 \"Ferry opens\". It did not.\ndpa mv yyzz\n031405 mai 26\nNNNN";
        Assert.Contains("take an article back", ReadDoubts(Telegram));
    }

    [Fact]
    public void An_order_above_a_new_text_does_not_stop_it()
    {
        var text = $"<p>Editors: Please disregard the earlier story.</p><p>{new string('a', 3_000)}</p>";
        Assert.Equal(ArticleStatus.Published, ReadSingle(WriteNitf("Ferry talks", text)).Status);
    }

    [Fact]
    public void A_type_or_genre_may_say_that_an_item_is_for_editors()
    {
        const string Body = "<p>The talks begin at nine.</p>";
        var ninjs =
            """{"uri":"urn:x:1","type":"TYPE","headline":"Ferry","genre":[{"code":"GENRE"}],"body_html":"<p>a</p>"}""";
        string[] documents =
        [
            ninjs.Replace("TYPE", "text").Replace("GENRE", "genre:Advisory"),
            WriteNitf("Ferry", Body).Replace("<docdata", "<tobject tobject.type='Advisory'/><docdata"),
            "<NewsML><NewsItem><Identification/><NewsManagement><NewsItemType FormalName='Advisory'/></NewsManagement>"
                + "<NewsComponent><NewsLines><HeadLine>Ferry</HeadLine></NewsLines><ContentItem><DataContent>"
                + $"{Body}</DataContent></ContentItem></NewsComponent></NewsItem></NewsML>",
            "<newsItem guid='urn:x:1'><contentMeta><headline>Ferry</headline><genre qcode='genre:Advisory'/>"
                + $"</contentMeta><contentSet><inlineXML>{Body}</inlineXML></contentSet></newsItem>",
            """{"altids":{"itemid":"1"},"headline":"Ferry","editorialtypes":["Advisory"],"body_text":"."}""",
            "\u0001a0123--- r v BC-Ferry 05-03 0020\u0002\n^Ferry<\n   The talks begin at nine.\n\u0003",
        ];
        Assert.All(documents, document => Assert.Contains("message to editors", ReadDoubts(document)));
    }

    private static string WriteNitf(string headline, string text, string agency = "") =>
        "<nitf><head><docdata><doc-id id-string='ferry-1'/></docdata></head><body><body.head><hedline>"
        + $"<hl1>{headline}</hl1></hedline><distributor>{agency}</distributor></body.head>"
        + $"<body.content>{text}</body.content></body></nitf>";
}
