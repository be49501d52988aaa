using Broadsheet.Contracts;
using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Articles;
using Broadsheet.Ingestion.Policy;
using Broadsheet.Tests.Unit.Formats;
using Broadsheet.Text.Html;
using Xunit;

namespace Broadsheet.Tests.Unit.Policy;

/// <summary>
/// An agency's conventions apply under its profile alone, are listed, and spare news that resembles them.
/// </summary>
public sealed class AgencyConventionTests
{
    private const string Text = "<p>It is open.</p>";

    [Theory]
    [InlineData("reuters", "UPDATE 1-")]
    [InlineData("reuters", "OSTER-BRIDGE/ (UPDATE 1, PIX):UPDATE 1-")]
    [InlineData("wire", "CORRECTED-UPDATE 1-")]
    [InlineData("wire", "WRAPUP 3: ")]
    [InlineData("ansa", ">>>ANSA/")]
    public void A_prefix_leaves_the_headline_under_a_profile_only(string profile, string prefix)
    {
        var sent = new ArticleDraft { Headline = prefix + "Bridge opens", Body = Text };
        Assert.Equal("Bridge opens", sent.Decide(profile).Headline);
        Assert.Contains(prefix.Trim(), Assert.Single(sent.Decide(profile).Changes));
        Assert.Equal(sent, sent.Decide());
    }

    [Theory]
    [InlineData("wire", "", "<p>abc/de/fgh</p>")]
    [InlineData("wire", "", "<p>==Kyodo</p>")]
    [InlineData("wire", "", "<p>(more)</p>")]
    [InlineData("wire", "", "<p>-30-</p><p>###</p>")]
    [InlineData("wire", "", "<p>((mara.velde@wire.example; +44 20 5550 0000))</p>")]
    [InlineData("afp", "", "<p>mv/je</p>")]
    [InlineData("dpa", "", "<p>ENDS</p>\n<p>dpa mv yyzz n1 ko</p>")]
    [InlineData("wire", "<p>Eds: Adds quote.</p>", "")]
    [InlineData("wire", "<p>(Adds fares)</p>", "")]
    [InlineData("ap", "<p>BC-US--Bridge, 1st Ld</p><p>By Mara Velde</p>", "")]
    public void Slugs_notes_and_sign_offs_leave_the_text_under_a_profile_only(
        string profile,
        string above,
        string below
    )
    {
        var sent = new ArticleDraft { Headline = "Bridge opens", Body = above + Text + below };
        var draft = sent.Decide(profile);
        Assert.Equal(Text, draft.Body!.Trim());
        Assert.Empty(draft.Doubts);
        Assert.All(
            TextBlocks.SplitLines(above + below).Select(line => HtmlCleaner.ExtractText(line)).OfType<string>(),
            line => Assert.Contains(draft.Changes, change => change.Contains(line, StringComparison.Ordinal))
        );
        Assert.Equal(sent, sent.Decide());
    }

    [Theory]
    [InlineData("reuters", "<p>It is [not] open [nL8N3AB0CD].</p>", "<p>It is [not] open.</p>")]
    [InlineData("ansa", "<p>It is open.\n(ANSA).</p>", Text)]
    [InlineData("wire", "<p>(Adds fares)\nIt is open.</p>", Text)]
    public void Only_the_code_or_note_leaves_its_paragraph(string profile, string body, string expected)
    {
        var draft = new ArticleDraft { Headline = "Bridge opens", Body = body }.Decide(profile);
        Assert.Equal(expected, draft.Body);
        Assert.Single(draft.Changes);
    }

    [Theory]
    [InlineData("AM-radio station falls silent", "Editor’s note: This report mentions self-harm.", "He said: see you")]
    [InlineData("BC-born skater takes gold", "THE LONG WINTER", "The strike ends.")]
    [InlineData("Either/Or", "(New York) is written on the crate.", "She works for AP")]
    [InlineData("Pay-as-you-go", "Achtung, Radfahrer: Der Weg ist gesperrt.", "RX12 RX14 KL330 KL331")]
    [InlineData("台风登陆，风速达30米/秒", "By Friday the river had fallen.", "The end.")]
    [InlineData("UPDATE: Lost dog is home", "The paper was withdrawn in March.", "and/or else")]
    public void News_that_resembles_a_convention_stays_whole_under_every_profile(
        string headline,
        string first,
        string last
    )
    {
        var sent = new ArticleDraft { Headline = headline, Body = $"<p>{first}</p>{Text}<p>{last}</p>" };
        Assert.All(SourcePolicy.Profiles.Append(null), profile =>
        {
            var draft = DraftCleaner.Clean(sent).Decide(profile);
            Assert.Equal(
                (headline, sent.Body, 0, 0),
                (draft.Headline, draft.Body, draft.Changes.Count, draft.Doubts.Count)
            );
        });
    }

    [Fact]
    public void A_headline_that_is_a_slug_is_not_replaced_but_reviewed()
    {
        var draft = new ArticleDraft { Headline = "US-BANKS/RATES (UPDATE 1)", Body = Text }.Decide("reuters");
        Assert.Equal("US-BANKS/RATES (UPDATE 1)", draft.Headline);
        Assert.Contains("slug", Assert.Single(draft.Doubts));
    }

    [Theory]
    [InlineData("Reuters", "Bridge opens")]
    [InlineData("The Gazette", "UPDATE 2-Bridge opens")]
    public void NITF_from_an_agency_has_that_agencys_profile(string distributor, string expected) =>
        Assert.Equal(
            expected,
            WireSample
                .ReadSingle(
                    "<nitf><body><body.head><hedline><hl1>UPDATE 2-Bridge opens</hl1></hedline>"
                        + $"<distributor>{distributor}</distributor></body.head><body.content>{Text}</body.content>"
                        + "</body></nitf>"
                )
                .Headline
        );

    [Fact]
    public void A_source_can_choose_exactly_the_profiles_that_have_a_file()
    {
        var files = typeof(AgencyProfile)
            .Assembly.GetManifestResourceNames()
            .Where(name => name.StartsWith("profiles/"));
        Assert.Equal(files.Select(Path.GetFileName).Order(), SourcePolicy.Profiles);
    }
}
