using System.Globalization;
using System.Net.Http.Headers;
using System.Text;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Pictures;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>A photo whose own file may state an embargo reaches no reader before an editor has read that.</summary>
public abstract class PhotoHoldTests(TestSite site) : IAsyncLifetime
{
    private const string Embargo = "EMBARGOED until 17 May 2071 10:00 GMT";
    private const string MadeUp = "Zorblat ni vexu quandel";

    private readonly TestStory story = new(site);
    private readonly TaskCompletionSource isServed = new();
    private LocalWebServer server = null!;
    private byte[] photo = [];

    private string Address => $"http://127.0.0.1:{server.Port}/{story.Marker}.jpg";

    public async ValueTask InitializeAsync() =>
        server = await LocalWebServer.StartAsync(async context =>
        {
            await isServed.Task;
            await context.Response.Body.WriteAsync(photo);
        });

    public async ValueTask DisposeAsync()
    {
        isServed.TrySetResult();
        await server.DisposeAsync();
        GC.SuppressFinalize(this);
    }

    [Theory]
    [InlineData(Embargo, false)]
    [InlineData("Sperrfrist beachten", false)]
    [InlineData("Ei julkaistavaksi ennen 17.5.2071", false)]
    [InlineData("EMBARGOED until 17 May 2021 10:00 GMT", true)]
    [InlineData("RESTRICTED TO EDITORIAL USE - MANDATORY CREDIT - NO SALES", true)]
    public async Task An_agency_s_story_comes_out_without_a_linked_photo_that_may_be_under_embargo(
        string instructions,
        bool isShown
    )
    {
        Serve(instructions);

        await story.SendWireAsync(new { body_html = CreateBody() });

        Assert.Equal(isShown, await HasPhotoAsync(story.Id));
        Assert.Equal(!isShown, (await story.ReadAsync()).Text.Contains("may be an embargo", StringComparison.Ordinal));
        using var editor = await NewsroomClient.CreateAsync(site);
        var overview = await editor.GetPageAsync("/newsroom/articles/" + story.Id);
        Assert.Equal(!isShown, overview.Contains("may be an embargo", StringComparison.Ordinal));
        var library = await story.SendAsync("GET /api/media?q=" + story.Marker);
        Assert.Contains(instructions, library.Text);
    }

    [Fact]
    public async Task An_edit_of_the_story_does_not_bring_the_held_photo_out()
    {
        Serve(Embargo);
        await story.SendWireAsync(new { body_html = CreateBody() });
        await story.ReadAsync();

        var edited = await story.SendAsync("PATCH", new { body = CreateBody() + "<p>More.</p>" });

        Assert.Contains("may be an embargo", edited.Text);
        Assert.False(await HasPhotoAsync(story.Id));
    }

    [Theory]
    [InlineData("editor")]
    [InlineData("inbox")]
    [InlineData("source")]
    public async Task A_photo_waits_with_a_story_under_the_same_embargo_and_stays_behind_if_that_is_lifted(string by)
    {
        Serve(Embargo);
        await story.SendWireAsync(new { body_html = CreateBody(), embargoed = "2071-05-17T10:00:00Z" });
        Assert.NotNull((await story.ReadAsync())["article.pictures.0.mediaId"]);

        if (by == "editor")
            Assert.Contains("without it", (await story.SendAsync("PATCH", """{"embargo":null}""")).Text);
        else if (by == "source")
            await story.SendWireAsync(new { body_html = CreateBody(), embargoed = site.Now.AddHours(-1) });
        else
        {
            await story.SendWireAsync(new { body_html = CreateBody() });
            await story.ReadAsync();
            await story.SendAsync("POST /proposals/embargo/take");
        }

        Assert.False(await HasPhotoAsync(story.Id));
    }

    [Fact]
    public async Task A_photo_comes_out_on_time_with_a_story_under_the_same_embargo()
    {
        var end = site.Now.AddMinutes(2);
        end = end.AddTicks(-(end.Ticks % TimeSpan.TicksPerMinute));
        Serve(string.Create(CultureInfo.InvariantCulture, $"EMBARGOED until {end:d MMMM yyyy HH:mm} GMT"));
        await story.SendWireAsync(new { body_html = CreateBody(), embargoed = end });
        Assert.NotNull((await story.ReadAsync())["article.pictures.0.embargo"]);

        await site.AdvancePastAsync(end);

        Assert.True(await HasPhotoAsync(story.Id));
    }

    [Fact]
    public async Task Harmless_instructions_in_XMP_do_not_hide_an_embargo_in_IIM()
    {
        var xmp = TaggedPictures.Xmp("", "photoshop:Instructions='Editorial use only'");
        photo = TaggedPictures.Create(xmp, TaggedPictures.Iim(Encoding.UTF8, (40, Embargo)));
        isServed.SetResult();

        await story.SendWireAsync(new { body_html = CreateBody() });

        Assert.False(await HasPhotoAsync(story.Id));
    }

    [Fact]
    public async Task A_release_from_review_first_shows_the_instructions_of_a_linked_photo()
    {
        Serve(MadeUp);
        var id = await SendForReviewAsync();

        var refused = await story.SendAsync($"POST /api/articles/{id}/release");

        Assert.Equal((409, "review.photo"), (refused.Status, refused["code"]));
        var held = await story.SendAsync($"GET /api/articles/{id}");
        Assert.Equal("review", held["state"]);
        Assert.Contains(MadeUp, held["review.reasons"]);
        Assert.Equal(202, (await story.SendAsync($"POST /api/articles/{id}/release")).Status);
        Assert.True(await HasPhotoAsync(id));
    }

    [Fact]
    public async Task A_photo_with_instructions_that_arrives_after_the_release_is_left_out()
    {
        photo = CreatePhoto(MadeUp);
        var id = await SendForReviewAsync();
        var release = story.SendAsync($"POST /api/articles/{id}/release");
        await Poll.ForAsync("the page without its photo", () =>
        {
            site.SkipTime(site.PicturePatience / 8);
            return site.GetArticlePageAsync(id);
        });
        Assert.Equal(202, (await release).Status);

        isServed.SetResult();

        await site.ExpectAsync("the reason", async () =>
            (await story.SendAsync($"GET /api/articles/{id}")).Text.Contains(MadeUp, StringComparison.Ordinal)
        );
        Assert.False(await HasPhotoAsync(id));
    }

    [Theory]
    [InlineData(Embargo, true)]
    [InlineData(MadeUp, false)]
    public async Task A_mail_that_waits_has_the_instructions_of_its_photo_among_its_reasons(string words, bool isAgency)
    {
        var mail = $"""
            From: press@example.org
            Subject: Harbour {story.Marker}
            Message-ID: <{story.Marker}@example.org>
            MIME-Version: 1.0
            Content-Type: multipart/mixed; boundary=part

            --part
            Content-Type: text/html

            {story.Body}
            --part
            Content-Type: image/jpeg
            Content-Disposition: attachment; filename=harbour.jpg
            Content-Transfer-Encoding: base64

            {Convert.ToBase64String(CreatePhoto(words), Base64FormattingOptions.InsertLineBreaks)}
            --part--
            """;
        var key = isAgency ? await site.GetAgencyHeaderAsync() : null;

        var sent = await story.SendAsync("POST /api/documents", mail, key, "message/rfc822");

        var held = await story.SendAsync($"GET /api/articles/{sent["id"]}");
        Assert.Equal("review", held["state"]);
        Assert.Contains(words, held["review.reasons"]);
    }

    [Fact]
    public async Task The_response_to_an_upload_has_the_photo_s_instructions()
    {
        using var content = new ByteArrayContent(CreatePhoto(Embargo));
        content.Headers.ContentType = new MediaTypeHeaderValue("image/jpeg");

        using var uploaded = await site.Operator.PostAsync("/api/media", content);

        Assert.Equal(Embargo, new TestStory.Reply(0, await uploaded.Content.ReadAsStringAsync(), "")["instructions"]);
    }

    private void Serve(string instructions)
    {
        photo = CreatePhoto(instructions);
        isServed.SetResult();
    }

    private byte[] CreatePhoto(string instructions) =>
        TaggedPictures.Create(
            TaggedPictures.Xmp("", $"photoshop:Instructions='{instructions}' photoshop:Source='{story.Marker}'")
        );

    private string CreateBody() => $"{story.Body}<figure><img src='{Address}' alt='A harbour'></figure>";

    private async Task<string> SendForReviewAsync()
    {
        var item = new
        {
            uri = story.Marker,
            type = "text",
            headline = "Harbour",
            body_html = CreateBody(),
        };
        return (await story.SendAsync("POST /api/documents", item))["id"]!;
    }

    private async Task<bool> HasPhotoAsync(string id)
    {
        await site.SettleAsync();
        var page = await site.GetArticlePageAsync(id);
        Assert.NotNull(page);
        Assert.DoesNotContain(Address, page);
        Assert.DoesNotContain(Address, await site.GetTextAsync("/feed.xml"));
        return page.Contains("alt=\"A harbour\"", StringComparison.Ordinal);
    }
}
