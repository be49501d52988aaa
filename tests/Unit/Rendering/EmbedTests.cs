using Broadsheet.Contracts;
using Broadsheet.Gateway.Responses;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Views;
using Broadsheet.Text.Html;
using Xunit;

namespace Broadsheet.Tests.Unit.Rendering;

/// <summary>Videos, posts and maps of other sites: cards that load nothing before the reader asks.</summary>
public sealed class EmbedTests
{
    private static readonly UiStrings English = UiStrings.FindOrEnglish("en");

    [Theory]
    [InlineData(
        "https://www.youtube.com/embed/dQw4w9WgXcQ?rel=0",
        "https://www.youtube-nocookie.com/embed/dQw4w9WgXcQ"
    )]
    [InlineData("https://youtu.be/dQw4w9WgXcQ", "https://www.youtube-nocookie.com/embed/dQw4w9WgXcQ")]
    [InlineData("http://m.youtube.com/watch?t=3&v=a_b-c", "https://www.youtube-nocookie.com/embed/a_b-c?start=3")]
    [InlineData(
        "https://player.vimeo.com/video/76979871?h=8272103f6e",
        "https://player.vimeo.com/video/76979871?h=8272103f6e&dnt=1"
    )]
    [InlineData("https://www.aparat.com/v/xyz12", "https://www.aparat.com/video/video/embed/videohash/xyz12/vt/frame")]
    [InlineData(
        "https://twitter.com/who/status/20?s=1",
        "https://platform.twitter.com/embed/Tweet.html?dnt=true&id=20"
    )]
    [InlineData(
        "https://www.google.com/maps/embed?pb=!1m18!1m12!1m3!1d2!2d-0.12!3d51.5",
        "https://www.google.com/maps/embed?pb=!1m18!1m12!1m3!1d2!2d-0.12!3d51.5"
    )]
    [InlineData("https://www.youtube.com/embed/a;script-src *", null)]
    [InlineData("https://www.youtube.com/@channel", null)]
    [InlineData("https://youtube.com.evil.example/embed/dQw4w9WgXcQ", null)]
    [InlineData("https://www.facebook.com/plugins/post.php?href=https%3A%2F%2Fevil.example%2F", null)]
    [InlineData("javascript:alert(1)", null)]
    public void Frames_are_those_of_known_sites_only(string address, string? frame) =>
        Assert.Equal(frame, Embed.Find(address)?.Frame);

    [Theory]
    [InlineData(
        "https://youtu.be/abc?si=x&t=1h2m3s",
        "https://www.youtube.com/watch?v=abc&t=3723",
        "https://www.youtube-nocookie.com/embed/abc?start=3723"
    )]
    [InlineData(
        "https://www.youtube.com/embed/abc?start=60&end=90&list=PL1&autoplay=1",
        "https://www.youtube.com/watch?v=abc&list=PL1&t=60",
        "https://www.youtube-nocookie.com/embed/abc?list=PL1&start=60&end=90"
    )]
    [InlineData(
        "https://www.youtube.com/watch?v=abc&t=soon&list=a%22b",
        "https://www.youtube.com/watch?v=abc",
        "https://www.youtube-nocookie.com/embed/abc"
    )]
    [InlineData(
        "https://www.youtube.com/embed?listType=playlist&list=PL1",
        "https://www.youtube.com/playlist?list=PL1",
        "https://www.youtube-nocookie.com/embed/videoseries?list=PL1"
    )]
    [InlineData(
        "https://www.youtube.com/embed/live_stream?channel=UC1",
        "https://www.youtube.com/channel/UC1/live",
        "https://www.youtube-nocookie.com/embed/live_stream?channel=UC1"
    )]
    [InlineData(
        "https://vimeo.com/7/0a1b#t=1:30",
        "https://vimeo.com/7/0a1b#t=90s",
        "https://player.vimeo.com/video/7?h=0a1b&dnt=1#t=90s"
    )]
    [InlineData(
        "https://dai.ly/x7?start=12",
        "https://www.dailymotion.com/video/x7?start=12",
        "https://geo.dailymotion.com/player.html?video=x7&startTime=12"
    )]
    [InlineData(
        "https://open.spotify.com/episode/e1?si=x&t=75",
        "https://open.spotify.com/episode/e1?t=75",
        "https://open.spotify.com/embed/episode/e1?t=75"
    )]
    [InlineData(
        "https://datawrapper.dwcdn.net/Ab1/4/?search=North",
        "https://datawrapper.dwcdn.net/Ab1/4/?search=North",
        "https://datawrapper.dwcdn.net/Ab1/4/?search=North"
    )]
    [InlineData(
        "https://flo.uri.sh/story/5/embed#slide-2",
        "https://flo.uri.sh/story/5/embed#slide-2",
        "https://flo.uri.sh/story/5/embed?auto=1#slide-2"
    )]
    [InlineData("https://www.youtube.com/embed/videoseries", null, null)]
    public void Link_and_frame_keep_the_parameters_that_choose_the_content(string given, string? link, string? frame) =>
        Assert.Equal((link, frame), (Embed.Find(given)?.Address, Embed.Find(given)?.Frame));

    [Fact]
    public void A_map_leads_to_its_place() =>
        Assert.Equal(
            "https://www.google.com/maps/@51.5,-0.12,14z",
            Embed.Find("https://www.google.com/maps/embed?pb=!1m3!1d2!2d-0.12!3d51.5")!.Address
        );

    [Fact]
    public void A_video_in_a_text_is_a_card_with_our_own_still()
    {
        var still = new Picture
        {
            Address = "https://i.ytimg.com/vi/dQw4w9WgXcQ/hqdefault.jpg",
            MediaId = new string('a', 32),
            Width = 480,
            Height = 360,
        };
        var embeds = new EmbedView(English, [still], []);
        var html = Render(
            "<p>Before.</p><p><a href=\"https://www.youtube.com/embed/dQw4w9WgXcQ\">▶ The fall</a></p><p>After.</p>",
            embeds
        );
        Assert.StartsWith("<p>Before.</p><figure class=\"embed\"><picture>", html);
        Assert.Contains(
            "<b>YouTube</b> <a href=\"https://www.youtube.com/watch?v=dQw4w9WgXcQ\" rel=\"external noopener\" dir=\"auto\">The fall</a>",
            html
        );
        Assert.DoesNotContain("<iframe", html);
        Assert.EndsWith("</figure><p>After.</p>", html);
        Assert.Equal(["https://www.youtube-nocookie.com/embed/dQw4w9WgXcQ"], embeds.Frames);
        Assert.EndsWith(
            "; frame-src https://www.youtube-nocookie.com/embed/dQw4w9WgXcQ",
            SecurityHeaders.BuildPolicy("", string.Join(' ', embeds.Frames), "")
        );
    }

    [Fact]
    public void A_quoted_post_can_be_shown_as_its_site_does()
    {
        const string Quote =
            "<blockquote><p>Words. <a href=\"https://t.co/x\">pic</a></p><p>— A (@a) <a href=\"https://twitter.com/a/status/20\">May 1</a></p>";
        var embeds = new EmbedView(English, [], []);
        var html = Render($"{Quote}</blockquote><blockquote><p>A plain quotation.</p></blockquote>", embeds);
        Assert.StartsWith(Quote + "<button type=\"button\" class=\"quoted\" name=\"X\"", html);
        Assert.EndsWith("</button></blockquote><blockquote><p>A plain quotation.</p></blockquote>", html);
        Assert.Equal(["https://platform.twitter.com/embed/Tweet.html"], embeds.Frames);
    }

    [Fact]
    public void Frames_of_other_sites_and_links_in_sentences_stay_links()
    {
        var embeds = new EmbedView(English, [], []);
        Assert.Equal(
            "<figure class=\"embed\"><p><b>player.example</b> <a href=\"https://player.example/7\" rel=\"external noopener\" dir=\"auto\">player.example/7</a></p></figure>",
            Render("<p><a href=\"https://player.example/7\">▶ player.example</a></p>", embeds)
        );
        const string Sentence = "<p>See <a href=\"https://youtu.be/dQw4w9WgXcQ\">this</a>.</p>";
        Assert.Equal(Sentence, Render(Sentence, embeds));
        Assert.Empty(embeds.Frames);
    }

    [Theory]
    [InlineData("https://a.example/; script-src *")]
    [InlineData("http://a.example/x")]
    [InlineData("https://a.example/x,https://b.example/y")]
    public void A_policy_takes_nothing_but_addresses_of_frames(string frames) =>
        Assert.DoesNotContain("frame-src", SecurityHeaders.BuildPolicy("", frames, ""));

    [Theory]
    [InlineData("unsafe-inline")]
    [InlineData("sha256-abc' *")]
    public void A_policy_takes_nothing_but_hashes_of_scripts(string scripts)
    {
        Assert.Equal(SecurityHeaders.BuildPolicy(""), SecurityHeaders.BuildPolicy("", "", scripts));
        Assert.Contains(
            $"script-src 'self' '{BreakingView.ScriptHash}';",
            SecurityHeaders.BuildPolicy("", "", BreakingView.ScriptHash)
        );
    }

    private static string Render(string body, EmbedView embeds) =>
        BodyView.Render(body, English, [], "en", embeds).ToString();

    [Theory]
    [InlineData(
        "<iframe src='https://datawrapper.dwcdn.net/aB1/2/'></iframe>\n<iframe "
            + "src='https://docs.example/a,b'></iframe>",
        2,
        "https://datawrapper.dwcdn.net/aB1/2/ https://docs.example/"
    )]
    [InlineData(
        "<iframe src='https://other.example/a'></iframe><br><iframe src='http://docs.example/a'></iframe>",
        2,
        ""
    )]
    [InlineData("<p><a href='https://youtu.be/abc'>This</a> <a href='https://youtu.be/def'>film</a></p>", 0, "")]
    [InlineData("<p><a href='https://docs.example/a'>A mere link</a></p>", 0, "")]
    public void Each_frame_has_a_card_and_those_of_added_hosts_can_be_loaded(string html, int cards, string frames)
    {
        var embeds = new EmbedView(English, [], ["docs.example"]);

        var page = BodyView.Render(HtmlCleaner.Clean(html, null).Value!.Html, English, [], embeds: embeds).ToString();

        Assert.Equal(
            (cards, frames),
            (page.AsSpan().Count("<figure class=\"embed\">"), string.Join(' ', embeds.Frames))
        );
    }

    [Theory]
    [InlineData("noopener Sponsored nofollow", " rel=\"sponsored nofollow\"")]
    [InlineData("noopener", "")]
    public void A_paid_link_keeps_its_marks(string given, string kept) =>
        Assert.Equal(
            $"<p><a href=\"https://a.example/\"{kept}>Shop</a></p>",
            HtmlCleaner.Clean($"<a rel='{given}' href='https://a.example/'>Shop</a>", null).Value!.Html
        );
}
