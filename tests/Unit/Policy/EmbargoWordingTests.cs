using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Articles;
using Broadsheet.Tests.Unit.Formats;
using Xunit;

namespace Broadsheet.Tests.Unit.Policy;

/// <summary>Notices in free words hold their items, and news about embargoes does not.</summary>
public sealed class EmbargoWordingTests
{
    private const string Text = "<p>The bridge is open again, the council said.</p>";

    [Theory]
    [InlineData("Under strict embargo until")]
    [InlineData("PRESS RELEASE STRICTLY EMBARGOED UNTIL")]
    [InlineData("Please note that this story is embargoed until")]
    [InlineData("News | Media embargo:")]
    [InlineData("Embargo date and time:")]
    [InlineData("Embargo lifts at")]
    [InlineData("Do not publish or broadcast before")]
    [InlineData("Not to be published before")]
    [InlineData("Bitte Sperrfrist beachten:")]
    [InlineData("Communiqué de presse sous embargo jusqu’au")]
    [InlineData("Embargo até")]
    [InlineData("Sperrefrist")]
    public void A_notice_with_a_time_ends_then(string words)
    {
        var (notice, end) = (words + " 5 May 2031 10:00 GMT", new DateTimeOffset(2031, 5, 5, 10, 0, 0, TimeSpan.Zero));
        Assert.Equal(end, Read($"<p>{notice}</p>{Text}").Value?.Embargo);
        Assert.Equal(end, Read(Text, notice).Value?.Embargo);
    }

    [Theory]
    [InlineData("This release is under embargo until the minister has spoken.")]
    [InlineData("EMBARGOED FOR RELEASE: Monday")]
    [InlineData("ADVANCE FOR USE MONDAY AND THEREAFTER")]
    [InlineData("EMBARGOED PRESS RELEASE")]
    [InlineData("This paper is under a strict embargo. It lifts on Monday.")]
    [InlineData("Embargoed by the journal, sent 1 May 2020 10:00 GMT")]
    [InlineData("NOT FOR PUBLICATION")]
    [InlineData("Sperrfrist Redebeginn")]
    [InlineData("The ministry's figures are embargoed until 9 a.m. on Friday. Call us for more details.")]
    [InlineData("Harbour report (embargoed until 5 May)")]
    [InlineData("Sperrfrist: heute, 18 Uhr")]
    public void A_notice_without_a_certain_time_goes_to_review_from_any_place(string notice)
    {
        Assert.NotEmpty(Read($"<p>{notice}</p>{Text}").Value!.Doubts);
        Assert.NotEmpty(Read($"{Text}<p>{notice}</p>").Value!.Doubts);
        Assert.NotEmpty(Read(Text, notice).Value!.Doubts);
    }

    [Theory]
    [InlineData("Northlight results embargoed until 5 May 2031 10:00 GMT")]
    [InlineData("Gesperrt bis 5. Mai 2031, 10 Uhr GMT")]
    public void Words_that_may_be_news_are_reviewed_in_the_text_and_timed_in_a_note(string line)
    {
        Assert.True(Read($"<p>{line}</p>{Text}").Value is { Embargo: null, Doubts: [_] });
        Assert.True(Read(Text, line).Value is { Embargo.Year: 2031, Doubts: [] });
    }

    [Theory]
    [InlineData("The journal asks us to observe the embargo", true)]
    [InlineData("Figures are embargoed by the ministry", true)]
    [InlineData("The embargo will be lifted at 10:00 on Monday", true)]
    [InlineData("Figures are embargoed and not for immediate use", true)]
    [InlineData("No longer embargoed", false)]
    [InlineData("Sperrfrist aufgehoben", false)]
    [InlineData("Sperrfrist: keine", false)]
    [InlineData("Adds comment on the oil embargo", false)]
    public void A_note_in_unknown_words_holds_its_item_if_it_speaks_of_its_embargo(string note, bool isHeld) =>
        Assert.Equal(isHeld, Read(Text, note).Value!.Doubts.Count > 0);

    [Theory]
    [InlineData("Oster: embargo on oil stays until May, minister says.")]
    [InlineData("The embargo ends on Friday, she said.")]
    [InlineData("Embargoed goods were found in the harbour on Monday.")]
    [InlineData("The island was under embargo until 1994.")]
    [InlineData("Die Sperrfrist für Dünger beginnt am 1. November.")]
    [InlineData("Embargo: Bundestag stimmt zu")]
    [InlineData("Düngen: Sperrfrist endet am 15. Februar 2031")]
    [InlineData("Gesperrt bis 12. August 2031")]
    [InlineData("The club is under embargo until 6pm on Monday and has lost its captain.")]
    [InlineData("The data were embargoed until 9:30 but leaked to traders before.")]
    [InlineData("Beach warning: do not use until Monday")]
    [InlineData("This report on the grain embargo is the third.")]
    [InlineData("Hold the front page")]
    [InlineData("The oil embargo takes effect at 00:01 on Monday.")]
    [InlineData("Sin embargo, el puente abre a las 10:00.")]
    [InlineData("Nicht vor Mai wird die Brücke öffnen.")]
    [InlineData("Not for publication or distribution in the United States.")]
    public void News_about_embargoes_is_published(string sentence)
    {
        var draft = Read($"<p>{sentence}</p>{Text}").Value;
        Assert.Contains(sentence, draft?.Body);
        Assert.Equal((null, 0), (draft!.Embargo, draft.Doubts.Count));
    }

    private static Result<ArticleDraft> Read(string body, string note = "") =>
        AgencyDocument
            .Read(
                JsonSerializer.Serialize(
                    new
                    {
                        guid = "1",
                        headline = "Bridge",
                        body_html = body,
                        ednote = note,
                    }
                )
            )
            .Then<ArticleDraft>(document => document.Items[0].Decide());
}
