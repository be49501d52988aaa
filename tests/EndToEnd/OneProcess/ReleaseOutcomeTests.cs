using System.Net;
using Broadsheet.Tests.EndToEnd.Outages;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <summary>Every way to bring a story out or to move it says first when readers get it.</summary>
public sealed class ReleaseOutcomeTests(FaultySite site) : IClassFixture<FaultySite>, IAsyncLifetime
{
    private const string Embargo = "2071-05-17T09:00:00Z";
    private const string Ahead = "before its original";

    private readonly TestStory story = new(site);
    private readonly TestStory translation = new(site);
    private NewsroomClient editor = null!;

    public async ValueTask InitializeAsync() => editor = await site.GetOwnerAsync();

    public ValueTask DisposeAsync() => default;

    [Fact]
    public async Task The_page_of_an_unpublished_story_says_whether_it_would_come_out_now_or_at_its_embargo()
    {
        await story.PostAsync(new { embargo = Embargo });
        await story.ReadAsync();
        await story.SendAsync("PATCH", new { status = "Withdrawn" });
        Assert.Contains("Readers get it on 17 May 2071", await ReadPageAsync(story));
        Assert.Contains("Readers get it on 17 May 2071", await ForecastAsync(story));

        await ActAsync(story, "republish");
        await ActAsync(story, "unschedule");

        Assert.Contains("Readers get it now.", await ReadPageAsync(story));
        Assert.Contains("Readers get it now.", await ForecastAsync(story));
    }

    [Fact]
    public async Task No_screen_moves_a_story_past_its_expiry_and_the_API_says_that_it_has()
    {
        await story.PostAsync(new { embargo = Embargo, unpublishAt = "2071-05-18T09:00:00Z" });

        Assert.Contains("would never get it", await ActAsync(story, "reschedule", ("time", "2071-05-19T09:00")));
        Assert.Contains("Nothing was moved", await MoveAsync(story, "2071-05-19"));
        Assert.StartsWith("2071-05-17", (await story.ReadAsync())["article.embargo"]);

        var moved = await story.SendAsync("PATCH", new { embargo = "2071-05-19T09:00:00Z" });
        Assert.Equal("afterExpiry", moved["notices.0.code"]);
    }

    [Fact]
    public async Task No_screen_moves_an_original_past_the_expiry_of_a_translation_that_waits_for_it()
    {
        const string Missed = "never get a translation";
        await PostBothAsync();
        await translation.SendAsync("PATCH", new { unpublishAt = "2071-05-18T09:00:00Z" });
        var draft = await EditedDraft.CreateAsync(editor, new { articleId = story.Id });

        Assert.Contains(Missed, await ActAsync(story, "reschedule", ("time", "2071-05-19T09:00")));
        Assert.Contains(Missed, await MoveAsync(story, "2071-05-19"));
        Assert.Contains(Missed, (await draft.PublishAsync(new { time = "2071-05-19T09:00:00Z" })).Text);
        Assert.StartsWith("2071-05-17", (await story.ReadAsync())["article.embargo"]);

        var moved = await story.SendAsync("PATCH", new { embargo = "2071-05-19T09:00:00Z" });
        Assert.Contains("translation", moved["notices"]);
    }

    [Theory]
    [InlineData("publish-now")]
    [InlineData("reschedule")]
    public async Task A_translation_overtakes_its_original_only_once_that_is_confirmed(string action)
    {
        await PostBothAsync();
        var time = ("time", "2071-05-10T09:00");

        Assert.Contains("name=\"aheadOfOriginal\"", await ActAsync(translation, action, time));
        Assert.StartsWith("2071-05-17", (await translation.ReadAsync())["article.embargo"]);

        await ActAsync(translation, action, time, ("aheadOfOriginal", "on"));
        Assert.DoesNotContain("2071-05-17", (await translation.ReadAsync())["article.embargo"] ?? "");
    }

    [Fact]
    public async Task The_calendar_a_bulk_action_and_the_API_tell_of_a_translation_that_would_be_first()
    {
        await PostBothAsync();

        Assert.Contains(Ahead, await MoveAsync(translation, "2071-05-10"));
        Assert.DoesNotContain(Ahead, await MoveAsync(translation, "2071-05-20"));
        Assert.Contains(Ahead, await ForecastAsync(translation));
        var moved = await translation.SendAsync("PATCH", new { embargo = "2071-05-10T09:00:00Z" });
        Assert.Equal("aheadOfOriginal", moved["notices.0.code"]);
    }

    [Fact]
    public async Task A_translation_offers_no_second_copy_in_the_language_of_its_original()
    {
        await PostBothAsync();
        var draft = await EditedDraft.CreateAsync(editor, new { articleId = translation.Id });

        Assert.DoesNotContain("data-translate", await editor.GetPageAsync($"/newsroom/drafts/{draft.Id}"));
        var copy = await story.SendAsync("POST /api/drafts", new { articleId = translation.Id, translateTo = "en" });
        Assert.Equal(409, copy.Status);
    }

    private async Task PostBothAsync()
    {
        await story.PostAsync(new { embargo = Embargo });
        await story.ReadAsync();
        await translation.PostAsync(new { language = "fr", translationOf = new { id = story.Id, version = 1 } });
        await translation.ReadAsync();
    }

    private Task<string> ReadPageAsync(TestStory article) => editor.GetPageAsync($"/newsroom/articles/{article.Id}");

    private async Task<string> ActAsync(TestStory article, string action, params (string, string)[] fields) =>
        await PostAsync($"/newsroom/articles/{article.Id}/{action}", [("seen", await SeeAsync(article)), .. fields]);

    private async Task<string> MoveAsync(TestStory article, string day)
    {
        await article.ReadAsync();
        return await PostAsync("/newsroom/calendar/move", ("entry", $"article:{article.Id}"), ("day", day));
    }

    private async Task<string> ForecastAsync(TestStory article) =>
        await PostAsync(
            "/newsroom",
            ("action", "publish"),
            ("item", $"article:{article.Id}:{await SeeAsync(article)}")
        );

    private static async Task<string> SeeAsync(TestStory article)
    {
        var read = await article.ReadAsync();
        return $"{read["version"]}-{read["state"]}";
    }

    private async Task<string> PostAsync(string path, params (string, string)[] fields)
    {
        using var response = await editor.PostFormAsync(path, fields);
        return WebUtility.HtmlDecode(await response.Content.ReadAsStringAsync());
    }
}
