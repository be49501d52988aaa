using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Tests.Unit.Formats;
using Xunit;

namespace Broadsheet.Tests.Unit.Policy;

/// <summary>Notes to editors, and the three policies. It is Sunday, 3 May 2026, 15:00 UTC.</summary>
public sealed class EditorNoteTests
{
    private static readonly ArticleDraft Story = new() { Headline = "Bridge opens", Body = "<p>It is open.</p>" };

    [Theory]
    [InlineData("Keep this to yourselves before Thursday")]
    [InlineData("Usable from 6pm")]
    [InlineData("Goes out tomorrow")]
    [InlineData("Not before January")]
    [InlineData("Nicht vor Januar")]
    [InlineData("Planned for February 2027")]
    [InlineData("Keep until 2027")]
    [InlineData("Hold until the minister has spoken")]
    [InlineData("Not before 12 June")]
    [InlineData("Wait for 2026-05-04")]
    [InlineData("Wait for 5/4/26")]
    [InlineData("Replaces the text of 2 May 2026. Keep it back for Friday")]
    [InlineData("Erst Dienstagabend verwenden")]
    [InlineData("Prosimy wstrzymać do 14 maja")]
    [InlineData("Käyttö vasta tiistaina")]
    [InlineData("Până la ora 14.30")]
    [InlineData("Ждём пятницу")]
    [InlineData("ليس قبل الساعة ١٠:٣٠")]
    [InlineData("انتشار از ۲۰ اردیبهشت")]
    [InlineData("6月12日以降に使用")]
    [InlineData("请等到星期四")]
    [InlineData("2026. 6. 12. 이후")]
    [InlineData("หลัง 12/06/2569")]
    public void A_note_that_names_a_coming_day_or_time_goes_to_review_in_any_language(string note)
    {
        var draft = (Story with { EditorNotes = [note] }).Decide();
        Assert.Contains(note, Assert.Single(draft.Doubts));
        Assert.Equal(Story.Body, draft.Body);
    }

    [Theory]
    [InlineData("Adds quote in paragraph 4")]
    [InlineData("Adds figures of January and of March 2025")]
    [InlineData("Corrects rate to 3.15 % and sum to 2.75 million")]
    [InlineData("Repeats story first sent Thursday, 30 April 2026, 14:30 GMT")]
    [InlineData("Wiederholung vom 28.04.2026")]
    [InlineData("2 out of 3 photos may follow")]
    [InlineData("For the 2030 census series. With Montana sidebar")]
    public void Another_note_is_listed_and_its_item_is_published(string note)
    {
        var draft = (Story with { EditorNotes = [note] }).Decide();
        Assert.Empty(draft.Doubts);
        Assert.Contains(note, Assert.Single(draft.Changes));
    }

    [Fact]
    public void An_embargo_field_wins_over_words()
    {
        var end = WireSample.Now.AddDays(1);
        var draft = (
            Story with
            {
                Embargo = end,
                EditorNotes = ["Embargoed until Friday", "Not before 12 June"],
            }
        ).Decide();
        Assert.Equal((end, 0), (draft.Embargo, draft.Doubts.Count));
    }

    [Fact]
    public void A_passed_embargo_field_beside_a_later_notice_goes_to_review() =>
        Assert.Single(
            (Story with { Embargo = WireSample.Now, EditorNotes = ["Embargoed until 5 May 2031 10:00 GMT"] })
                .Decide()
                .Doubts
        );

    [Fact]
    public void Explicit_only_reads_no_words_but_keeps_the_doubts_of_fields()
    {
        var sent = Story with { Headline = "MANDATORY KILL", EditorNotes = ["Embargoed until 5 May 2031 10:00 GMT"] };
        var draft = sent.Decide(policy: SourcePolicy.ExplicitOnly);
        Assert.Equal((null, 0), (draft.Embargo, draft.Doubts.Count));
        Assert.Single(sent.AddDoubt("embargoed: no time.").Decide(policy: SourcePolicy.ExplicitOnly).Doubts);
    }

    [Fact]
    public void Review_all_holds_every_article_but_no_explicit_kill()
    {
        Assert.Single((Story with { IsVerbatim = true }).Decide(policy: SourcePolicy.ReviewAll).Doubts);
        Assert.Empty((Story with { Status = ArticleStatus.Withdrawn }).Decide(policy: SourcePolicy.ReviewAll).Doubts);
    }

    [Fact]
    public void The_words_of_the_APIs_own_format_are_never_orders()
    {
        var sent = Story with { IsVerbatim = true, Headline = "UPDATE 1-KILL KILL", Body = "<p>Under embargo</p>" };
        Assert.Equal(sent, sent.Decide("reuters"));
    }
}
