using Broadsheet.Contracts;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>The JSON of Superdesk, the AP Media API and dpa-digitalwires.</summary>
public sealed class JsonWireReaderTests
{
    private const string Superdesk = """
        {"guid":"tag:newsroom.example,2026:1","version":"3","type":"text","pubstatus":"usable","urgency":3,"priority":6,"headline":"Bridge opens","slugline":"bridge-opening","byline":"jsmith",
        "description_text":"After three years.","body_html":"<p>By Mara Velde</p><p>The bridge is open.</p><!-- EMBED START Image {id: \"editor_0\"} --><figure><img src=\"https://cdn.example/in.jpg\"></figure><!-- EMBED END -->",
        "subject":[{"code":"15000000","name":null},{"code":"x1","name":"TT:02000000:LAG"},{"code":"b","name":"Bridges"}],"service":[{"code":"d","name":"Domestic"}],"language":"en-AU","source":"Newsroom","embargoed":null,"extra":{"a":1},
        "associations":{"featuremedia":{"guid":"p1","type":"picture","custom":true,"byline":"Jonas Eick","description_text":"The bridge.","renditions":{"original":{"href":"https://cdn.example/o.jpg","width":1600,"height":900,"mimetype":"image/jpeg"}}},
        "editor_0":{"guid":"p2","type":"picture","renditions":{"original":{"href":"https://cdn.example/in.jpg","mimetype":"image/jpeg"}}},"empty":null}}
        """;

    private const string Ap = """
        {"data":{"items":[{"item":{"uri":"https://api.example/content/1","altids":{"itemid":"aaa1","etag":"x"},"type":"picture","pubstatus":"usable","headline":"Bridge Opening","description_caption":"The bridge in Oster, Sunday, May 3, 2026. (AP Photo/Jonas Eick)","photographer":{"name":"Jonas Eick"},
        "renditions":{"thumbnail":{"href":"https://api.example/t.jpg","mimetype":"image/jpeg","width":100},"main":{"href":"https://api.example/m.jpg","mimetype":"image/jpeg","width":3000,"height":2000}}}},
        {"item":{"altids":{"itemid":"aaa2"},"type":"text","headline":"Bridge opens","renditions":{"nitf":{"href":"https://api.example/2.xml?apikey=secret"}}}}]}}
        """;

    private const string Dpa = """
        {"entries":[{"urn":"urn:newsml:dpa.example:20260503:1","version":2,"version_created":"2026-05-03T12:00:00+02:00","pubstatus":"usable","urgency":4,"language":"de","headline":"Brücke offen","kicker":"Verkehr","teaser":"Nach drei Jahren.","byline":"Von Mara Velde, dpa","dateline":"Oster (dpa) - ",
        "article_html":"<section class=\"main\"><p>Die Brücke ist offen.</p></section>","ednotes":[{"role":"x","ednote":"Kontakt: 030 1"}],
        "categories":[{"type":"dnltype:desk","qcode":"dpacat:pl","name":"Politik"},{"type":"dnltype:dpasubject","qcode":"dpasubject:5","name":"Brücken","rank":1},{"type":"dnltype:service","qcode":"dpasrv:bdt","name":"bdt"}],
        "associations":[{"urn":"p","type":"image","caption":"Die Brücke.","creditline":"Jonas Eick/dpa","is_featureimage":true,"renditions":[{"url":"https://cdn.example/s.jpg","width":200},{"url":"https://cdn.example/l.jpg","width":1800,"height":1200,"mimetype":"image/jpeg"}]}]}]}
        """;

    [Fact]
    public void An_item_of_Superdesk_is_read_by_its_guid()
    {
        var draft = WireSample.ReadSingle(Superdesk, profile: "wire");
        Assert.Equal(
            ("tag:newsroom.example,2026:1", "Bridge opens", "After three years.", "Newsroom"),
            (draft.Guid, draft.Headline, draft.Standfirst, draft.SourceName)
        );
        // The user id gives way to the byline in the text, and codes are no topics.
        Assert.Equal("Mara Velde", Assert.Single(draft.Bylines));
        Assert.DoesNotContain("Mara Velde", draft.Body);
        Assert.Equal(["Sport", "Bridges"], draft.Topics);
        Assert.Equal("https://cdn.example/o.jpg", Assert.Single(draft.Pictures).Address);
    }

    [Theory]
    [InlineData("\"publish_schedule\":\"2026-05-04T08:00:00+0200\"")]
    [InlineData(
        "\"publish_schedule\":\"2026-05-04T02:00:00+0000\","
            + "\"schedule_settings\":{\"utc_publish_schedule\":\"2026-05-04T06:00:00+0000\"}"
    )]
    [InlineData("\"embargo\":\"2026-05-04T06:00:00+0000\"")]
    [InlineData("\"scheduledFor\":\"2026-05-04T06:00:00Z\"")]
    public void A_planned_item_is_held_until_its_time(string member) =>
        Assert.Equal(
            new DateTimeOffset(2026, 5, 4, 6, 0, 0, TimeSpan.Zero),
            WireSample.ReadSingle(Superdesk.Replace("\"embargoed\":null", member)).Embargo
        );

    [Theory]
    [InlineData("Mara Velde, Oster University", "Mara Velde")]
    [InlineData("Velde, Mara", "Mara Velde")]
    [InlineData("A Ferry Correspondent, Oster", "A Ferry Correspondent, Oster")]
    public void A_byline_names_people_and_not_where_they_work(string byline, string author) =>
        Assert.Equal(
            [author],
            WireSample.ReadSingle(Superdesk.Replace("jsmith", byline).Replace("<p>By Mara Velde</p>", "")).Bylines
        );

    [Fact]
    public void Editors_and_photographers_are_no_authors() =>
        Assert.Equal(
            ["Jonas Eick"],
            WireSample
                .ReadSingle(
                    Superdesk
                        .Replace("<p>By Mara Velde</p>", "")
                        .Replace(
                            "\"byline\":\"jsmith\"",
                            "\"authors\":[{\"name\":\"Ada Holm\",\"role\":\"editor\"},"
                                + "{\"name\":\"Jonas Eick\",\"role\":\"writer\"}]"
                        )
                )
                .Bylines
        );

    [Fact]
    public void The_text_of_an_AP_item_may_stand_beside_it()
    {
        var draft = WireSample.ReadSingle(
            """
            {"data":{"item":{"altids":{"itemid":"1"},"type":"text","headline":"Ferry sails","subject":[
            {"name":"Ferries","rels":["direct"]},{"name":"Transport","rels":["ancestor"]}]}},
            "nitf":{"body_html":"<p>It sails again.</p>"}}
            """
        );
        Assert.Equal(("<p>It sails again.</p>", "Ferries"), (draft.Body, Assert.Single(draft.Topics)));
    }

    [Fact]
    public void What_a_web_form_sends_by_mail_is_an_article_without_the_user()
    {
        var draft = WireSample.ReadSingle(
            "From: a@wire.example\nTo: b@wire.example\nSubject: Form\nMessage-ID: <1@wire.example>\n\n"
                + """{"Headline":["Ferry sails"],"Body":["It sails again."],"Username":["a@wire.example"]}"""
        );
        Assert.Equal(("Ferry sails", "<p>It sails again.</p>"), (draft.Headline, draft.Body));
        Assert.Empty(draft.Bylines);
    }

    [Fact]
    public void Members_that_are_null_are_as_if_missing()
    {
        var draft = WireSample.ReadSingle(
            """
            {"uri":"urn:n:1","type":"text","headline":"Quay opens","body_html":"<p>Boats sail.</p>","urgency":null,"embargoed":null,
             "byline":null,"subject":null,"associations":null,"renditions":null,"language":null,"ednote":null,"rightsinfo":null}
            """
        );
        Assert.Equal(("Quay opens", null, null), (draft.Headline, draft.Urgency, draft.Embargo));
    }

    [Fact]
    public void The_texts_in_a_list_of_items_are_articles()
    {
        const string Items =
            """{"uri":"urn:n:2","type":"text","headline":"Quay opens","body_html":"<p>Boats sail.</p>"},{"uri":"urn:n:3","type":"story","headline":"Mill turns","body_text":"It turns."}""";
        foreach (
            var list in new[]
            {
                $$$"""{"uri":"urn:n:9","type":"composite","headline":"Coast","associations":{"main":[{{{Items}}}]}}""",
                $$$"""{"total":2,"item":[{{{Items}}}]}""",
            }
        )
            Assert.Equal(["Quay opens", "Mill turns"], WireSample.ReadAll(list).Items.Select(item => item.Headline));
    }

    [Fact]
    public void The_AP_Media_API_gives_pictures_and_says_where_its_texts_are()
    {
        var document = WireSample.ReadAll(Ap);
        var draft = Assert.Single(document.Items);
        Assert.Equal(("aaa1", "Bridge Opening"), (draft.Guid, draft.Headline));
        Assert.Equal(
            ("https://api.example/m.jpg", "Jonas Eick/AP"),
            (Assert.Single(draft.Pictures).Address, draft.Pictures[0].Credit)
        );
        var reason = Assert.Single(document.Dropped);
        Assert.Contains("https://api.example/2.xml", reason);
        Assert.DoesNotContain("secret", reason);
    }

    [Fact]
    public void Entries_of_dpa_digitalwires_are_read_without_codes_and_notes()
    {
        var draft = WireSample.ReadSingle(Dpa);
        Assert.Equal(
            ("Brücke offen", "Nach drei Jahren.", "Mara Velde", "Oster (dpa)", "dpa"),
            (draft.Headline, draft.Standfirst, Assert.Single(draft.Bylines), draft.Dateline, draft.SourceName)
        );
        Assert.Equal(("Politik", "Brücken"), (Assert.Single(draft.Section), Assert.Single(draft.Topics)));
        Assert.Equal(
            ("https://cdn.example/l.jpg", "Jonas Eick/dpa"),
            (Assert.Single(draft.Pictures).Address, draft.Pictures[0].Credit)
        );
        Assert.DoesNotContain("030 1", draft.Body);
    }

    [Fact]
    public void A_cancelled_entry_withdraws_its_article()
    {
        foreach (var json in new[] { Superdesk, Ap, Dpa })
            Assert.Equal(
                ArticleStatus.Withdrawn,
                WireSample
                    .ReadAll(json.Replace("\"pubstatus\":\"usable\"", "\"pubstatus\":\"canceled\""))
                    .Items[0]
                    .Status
            );
    }

    [Theory]
    [InlineData("\"\"")]
    [InlineData("\"HOLD\"")]
    [InlineData("\"2026-02-31T06:00:00Z\"")]
    [InlineData("17")]
    [InlineData("{}")]
    public void An_embargo_that_cannot_be_read_holds_the_item(string value)
    {
        Assert.Contains(
            "embargo",
            WireSample.ReadDoubts(Superdesk.Replace("\"embargoed\":null", $"\"embargoed\":{value}"))
        );
        Assert.Contains("embargo", WireSample.ReadDoubts(Dpa.Replace("\"urgency\":4", $"\"embargoed\":{value}")));
        Assert.Contains(
            "embargo",
            string.Join(
                ' ',
                WireSample.ReadDoubts(Ap.Replace("\"type\":\"picture\"", $"\"type\":\"picture\",\"embargoed\":{value}"))
            )
        );
    }
}
