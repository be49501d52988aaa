using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <summary>A duplicate or a translation is checked against the article that it began with.</summary>
public sealed class DerivedDraftTests(OneProcessSite site)
{
    [Fact]
    public async Task A_duplicate_of_a_held_item_has_its_hold()
    {
        using var editor = await NewsroomClient.CreateAsync(site);
        var held = new TestStory(site);
        await held.SendWireAsync(new { body_html = "<p>EMBARGOED until Tuesday</p>" + held.Body });
        var original = await EditedDraft.CreateAsync(editor, new { articleId = held.Id });
        var copy = (await original.SendAsync("POST /copy"))["id"];

        var check = await editor.GetJsonAsync($"/newsroom/api/drafts/{copy}/check");

        Assert.Contains("EMBARGOED until Tuesday", (string?)check["holds"]![0]);
    }

    [Fact]
    public async Task The_checklist_names_a_translation_in_the_language_of_its_original()
    {
        using var editor = await NewsroomClient.CreateAsync(site);
        var story = new TestStory(site);
        await story.PostAsync();
        await story.ReadAsync();
        var translation = await EditedDraft.CreateAsync(
            editor,
            new
            {
                article = new
                {
                    headline = "Copy",
                    language = "en",
                    translationOf = new { id = story.Id, version = 1 },
                },
            }
        );

        Assert.Contains("already has a version in this language", (await translation.SendAsync("GET /check")).Text);
    }
}
