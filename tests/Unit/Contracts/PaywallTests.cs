using System.Text.Json;
using Broadsheet.Admin.Processes;
using Broadsheet.Contracts;
using Broadsheet.Text.Html;
using Xunit;

namespace Broadsheet.Tests.Unit.Contracts;

public sealed class PaywallTests
{
    private const string Marker = Paywall.Marker;

    private static readonly Article Whole = Erasure.CreateTombstone("abcdefgh23456777", DateTimeOffset.UnixEpoch) with
    {
        RestrictedTo = ["paid"],
        Body =
            $"<p>Open</p><figure><img src=\"https://a.example/open\"></figure>"
            + $"{Marker}<p>secret</p><img src=\"https://a.example/secret\">",
        Pictures =
        [
            .. "lead secret open secret-gallery"
                .Split()
                .Select(name => new Picture { Address = "https://a.example/" + name }),
        ],
        Videos = [new() { Address = "https://a.example/secret.mp4" }],
        Audio = [new() { Address = "https://a.example/secret.mp3" }],
        Documents = [new() { MediaId = "secret" }],
        Notes =
        [
            new()
            {
                Time = default,
                Language = "en",
                Text = "Corrected",
                Changes = "<ins>secret</ins>",
            },
        ],
    };

    [Fact]
    public void An_event_has_only_the_teaser_for_a_reader_that_ignores_the_new_field_and_all_for_ours()
    {
        var sent = new ArticleReceived
        {
            ReceiptId = default,
            ReceivedAt = default,
            Article = Whole,
        };
        var json = JsonSerializer.SerializeToNode(sent, JsonDefaults.Options)!;
        Assert.Equivalent(Whole, json.Deserialize<ArticleReceived>(JsonDefaults.Options)!.Article, strict: true);

        json["article"]!.AsObject().Remove("restricted");
        Assert.DoesNotContain("secret", json.ToJsonString());
        Assert.Matches("Open.*/lead.*/open.*Corrected", json.ToJsonString());
    }

    [Fact]
    public void A_first_picture_that_stands_behind_the_marker_is_no_public_lead() =>
        Assert.Equal(
            [Whole.Pictures[2]],
            Paywall.Split(Whole with { Pictures = [.. Whole.Pictures.Skip(1)] }).Pictures
        );

    [Fact]
    public void A_free_article_is_not_split_at_its_marker()
    {
        var free = Whole with { RestrictedTo = null };
        Assert.Same(free, Paywall.Split(free));
    }

    [Theory]
    [InlineData($"<p>A</p>{Marker}<p>B</p>", "<p>A</p>")]
    [InlineData("<div><p>A</p><HR class=x ID='paywall' /><p>B</p></div>", "<p>A</p>")]
    [InlineData($"<p>A</p>{Marker}<p>B</p>{Marker}<p>C</p>", "<p>A</p>")]
    [InlineData($"<p>A</p><hr><p>B</p>{Marker}<p>C</p>", "<p>A</p>\n<hr>\n<p>B</p>")]
    [InlineData("<p>A</p><hr><p>B</p>", "")]
    [InlineData($"<blockquote><p>A</p>{Marker}<p>B</p></blockquote>", "")]
    [InlineData($"<blockquote><p>A</p>{Marker}<p>B</p></blockquote>{Marker}<p>C</p>", "")]
    [InlineData("<p>A &lt;hr id=\"paywall\"&gt; B</p>", "")]
    [InlineData($"<p>A<sup><a href=\"#n\">1</a></sup></p>{Marker}<p id=\"n\">Note</p>", "<p>A<sup>1</sup></p>")]
    [InlineData(
        $"<p><a href=\"#n\">1</a></p><p id=\"n\">B</p>{Marker}<p>C</p>",
        "<p><a href=\"#note-1\">1</a></p>\n<p><a id=\"note-1\"></a>B</p>"
    )]
    public void The_teaser_ends_at_the_first_marker_between_blocks_and_is_empty_without_one(
        string sent,
        string teaser
    ) => Assert.Equal(teaser, Paywall.Split(Whole with { Body = HtmlCleaner.Clean(sent, null).Value!.Html }).Body);

    [Theory]
    [InlineData($"<blockquote><p>A</p>{Marker}<p>B</p></blockquote>", true)]
    [InlineData($"<ul><li>A{Marker}B</li></ul>", true)]
    [InlineData($"<div><p>A</p>{Marker}<p>B</p></div>", false)]
    [InlineData("<blockquote><p>A</p><hr><p>B</p></blockquote>", false)]
    public void A_marker_inside_another_block_is_reported(string sent, bool isReported) =>
        Assert.Equal(isReported, HtmlCleaner.Clean(sent, null).Value!.Changes.Any(one => one.Contains("paywall")));

    [Theory]
    [InlineData("all-in-one=0.4.0", null)]
    [InlineData("storage=0.10.0 gateway=0.4.0-rc.1", null)]
    [InlineData("storage=0.4.0 gateway=0.3.0", 409)]
    [InlineData("ingestion=0.4.0", 503)]
    public void Restricting_waits_until_every_process_is_known_to_support_it(string running, int? status)
    {
        Dictionary<string, string> none = [];
        var processes = running
            .Split()
            .Select(entry => entry.Split('='))
            .Select(entry => new ProcessStatus(entry[0], "one", "healthy", none, none, entry[1], default, [], none));
        Assert.Equal(status, RunningVersions.Check([.. processes], new(0, 4, 0))?.Status);
    }
}
