using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Corrections;

public sealed class TranslationRetractionTests(OneProcessSite site) : IClassFixture<OneProcessSite>
{
    private static readonly object Retraction = new { kind = "Retraction", text = "Nobody was detained." };

    [Fact]
    public async Task A_translation_follows_its_original_s_retraction_until_its_note_is_translated()
    {
        var original = await PostAsync(new { });
        var spanish = await TranslateAsync(original, "es");
        var french = await TranslateAsync(spanish, "fr");
        Assert.Contains(spanish.Marker, await site.GetTextAsync("/es"));

        await original.SendAsync("POST /notes", Retraction);
        await spanish.WaitForPageAsync("Nobody was detained.");
        await french.WaitForPageAsync("Nobody was detained.");
        await site.SettleAsync();
        Assert.DoesNotContain("class=\"breaking\"", await site.GetTextAsync("/es"));

        await RewordAsync(french, "Personne n’a été arrêté.");
        await RewordAsync(original, "Nobody was arrested.");
        Assert.Equal("Nobody was arrested.", await ReadNoteAsync(spanish));

        await original.SendAsync("PATCH", new { notes = Array.Empty<object>() });
        Assert.Null(await ReadNoteAsync(spanish));
        Assert.Equal("Personne n’a été arrêté.", await ReadNoteAsync(french));
    }

    [Fact]
    public async Task A_kill_of_the_original_leaves_the_retraction_of_its_translation()
    {
        var original = await PostAsync(new { });
        var translation = await TranslateAsync(original, "es");
        await original.SendAsync("POST /notes", Retraction);

        await original.SendAsync("POST /kill", new { });
        await original.WaitForPageAsync(null);

        Assert.Equal("Nobody was detained.", await ReadNoteAsync(translation));
    }

    [Fact]
    public async Task A_new_translation_of_a_retracted_story_is_retracted_from_its_first_version_and_says_so()
    {
        var original = await PostAsync(new { });
        await original.SendAsync("POST /notes", Retraction);
        var draft = await original.SendAsync("POST /api/drafts", new { articleId = original.Id, translateTo = "fr" });
        Assert.Contains("gets its retraction", (await original.SendAsync($"GET /api/drafts/{draft["id"]}/check")).Text);

        var translation = new TestStory(site);
        var sent = await translation.PostAsync(
            new { language = "es", translationOf = new { id = original.Id, version = 1 } }
        );
        await translation.WaitForPageAsync("Nobody was detained.");

        Assert.Contains("gets its retraction", sent.Text);
        Assert.Contains("Nobody was detained.", (await translation.SendAsync("GET /versions/1")).Text);
    }

    private async Task<TestStory> PostAsync(object fields)
    {
        var story = new TestStory(site);
        var editions = new[] { new { language = "es" }, new { language = "fr" } };
        await story.SendAsync("PATCH /api/site/settings", new { editions });
        await story.PostAsync(fields);
        await site.SettleAsync();
        return story;
    }

    private Task<TestStory> TranslateAsync(TestStory original, string language) =>
        PostAsync(
            new
            {
                language,
                urgency = 1,
                translationOf = new { id = original.Id, version = 1 },
            }
        );

    private static async Task<string?> ReadNoteAsync(TestStory story) =>
        (await story.ReadAsync())["article.notes.0.text"];

    private static async Task RewordAsync(TestStory story, string text)
    {
        var notes = JsonNode.Parse((await story.ReadAsync()).Text)!["article"]!["notes"]!;
        notes[0]!["text"] = text;
        Assert.Equal(200, (await story.SendAsync("PATCH", new { notes })).Status);
    }
}
