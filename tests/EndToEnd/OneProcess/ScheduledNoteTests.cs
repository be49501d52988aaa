using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <summary>A scheduled change keeps its note until an editor removes it.</summary>
public sealed class ScheduledNoteTests(OneProcessSite site) : IAsyncLifetime
{
    private const string Words = "We no longer stand by it.";
    private static readonly object Note = new { kind = "Retraction", text = Words };

    private readonly TestStory story = new(site);
    private NewsroomClient editor = null!;
    private EditedDraft draft = null!;

    public async ValueTask InitializeAsync()
    {
        editor = await NewsroomClient.CreateAsync(site);
        await story.PostAsync();
        await story.ReadAsync();
        draft = await EditedDraft.CreateAsync(editor, new { articleId = story.Id });
    }

    public ValueTask DisposeAsync()
    {
        editor.Dispose();
        return default;
    }

    [Theory]
    [InlineData(true, Traits = ["level", "quick"])]
    [InlineData(false)]
    public async Task A_note_outlasts_a_postponement_an_edit_and_publishing_early(bool hasEdits)
    {
        if (hasEdits)
            await draft.SetAsync("headline", "Edited");
        await draft.PublishAsync(new { time = "2071-01-01T00:00:00Z", note = Note });
        Assert.Contains(Words, await editor.GetPageAsync($"/newsroom/drafts/{draft.Id}/check"));

        Assert.Equal("scheduled", (await draft.PublishAsync(new { time = "2072-01-01T00:00:00Z" }))["outcome"]);
        await draft.SetAsync("standfirst", "A typo is gone");
        await draft.PublishAsync();
        var plans = await story.SendAsync("GET /plans");
        Assert.Equal((Words, null), (plans["0.notes.0.text"], plans["1"]));
        Assert.StartsWith("2072", plans["0.time"]);
        Assert.DoesNotContain(Words, await site.GetArticlePageAsync(story.Id));

        await draft.PublishAsync(new { liftsEmbargo = true });
        await story.WaitForPageAsync(Words);
        Assert.Equal("[]", (await story.SendAsync("GET /plans")).Text);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_note_waits_in_the_draft_once_its_change_is_unscheduled(bool hasEdits)
    {
        if (hasEdits)
            await draft.SetAsync("headline", "Edited");
        await draft.PublishAsync(new { time = "2071-01-01T00:00:00Z", note = Note });
        Assert.Contains(Words, await editor.GetPageAsync("/newsroom/articles/" + story.Id));

        await draft.SendAsync("POST /unschedule");

        Assert.Equal("[]", (await story.SendAsync("GET /plans")).Text);
        Assert.Equal(Words, (await draft.SendAsync("GET /check"))["waitingNotes.0.text"]);
        await draft.PublishAsync();
        await story.WaitForPageAsync(Words);
        Assert.Null((await draft.SendAsync("GET /check"))["waitingNotes.0"]);
    }

    [Fact]
    public async Task A_note_that_is_sent_again_waits_once_and_another_joins_it()
    {
        await draft.PublishAsync(new { time = "2071-01-01T00:00:00Z", note = Note });
        await draft.PublishAsync(new { note = Note });
        await draft.PublishAsync(new { note = new { kind = "Update", text = "More" } });

        var check = await draft.SendAsync("GET /check");
        Assert.Equal(
            (Words, "More", null),
            (check["waitingNotes.0.text"], check["waitingNotes.1.text"], check["waitingNotes.2"])
        );
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_editor_removes_a_note_and_a_change_that_was_only_that_note_goes_with_it(bool hasEdits)
    {
        if (hasEdits)
            await draft.SetAsync("headline", "Edited");
        await draft.PublishAsync(new { time = "2071-01-01T00:00:00Z", note = Note });

        await draft.PublishAsync(new { removedNotes = new[] { Words } });

        var plans = await story.SendAsync("GET /plans");
        Assert.DoesNotContain(Words, plans.Text);
        Assert.Equal(hasEdits, plans["0"] is not null);
    }
}
