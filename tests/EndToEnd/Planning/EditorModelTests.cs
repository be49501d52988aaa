using System.Globalization;
using System.Net;
using Broadsheet.Tests.EndToEnd.Outages;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Planning;

/// <summary>
/// Runs random sequences of an editor's acts on one story. Readers get what the screen announced, and no note
/// disappears unless the editor removed it.
/// </summary>
public sealed class EditorModelTests(FaultySite site) : IClassFixture<FaultySite>
{
    private const int Steps = 25;

    private readonly TestStory story = new(site);
    private readonly HashSet<string> notes = [];
    private readonly List<string> trail = [];
    private NewsroomClient editor = null!;
    private EditedDraft draft = null!;
    private Random random = null!;
    private string? translationId;
    private bool wasOut;

    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, 12)];

    [Theory, MemberData(nameof(Seeds))]
    public async Task What_the_screen_announces_happens_and_no_note_is_lost(int seed)
    {
        random = new(seed);
        editor = await site.GetOwnerAsync();
        await LeaveEndOfMinuteAsync();
        // Most stories begin scheduled, with an end that a move can pass.
        var window = new { embargo = GetTime(6), unpublishAt = GetTime(8) };
        await story.PostAsync(seed % 4 == 0 ? null : window);
        await story.ReadAsync();
        draft = await EditedDraft.CreateAsync(editor, new { articleId = story.Id });
        Func<Task>[] acts =
        [
            () => EditAsync("standfirst", $"Edit {trail.Count}"),
            () => EditAsync("unpublishAt", random.Next(3) == 0 ? null : PickTime()),
            () => PublishAsync(PickTime(), liftsEmbargo: false),
            () => PublishAsync(PickTime(), liftsEmbargo: false),
            () => PublishAsync(null, liftsEmbargo: random.Next(2) == 0),
            UnscheduleAsync,
            MoveAsync,
            MoveAsync,
            ToggleAsync,
            TranslateAsync,
            TranslateAsync,
            () => site.AdvanceAsync(TimeSpan.FromMinutes(random.Next(1, 4))),
        ];

        if (seed % 2 == 1)
            await TranslateAsync();
        for (var step = 0; step < Steps; step++)
        {
            await LeaveEndOfMinuteAsync();
            var choice = random.Next(acts.Length);
            trail.Add($"act {choice}");
            await acts[choice]();
            await site.SettleAsync();
            await RequireTranslationBehindAsync();
            var held = (await story.ReadAsync())["article"] + (await story.SendAsync("GET /plans")).Text;
            held += (await draft.SendAsync("GET /check"))["waitingNotes"];
            Assert.All(notes, note => Require(held.Contains(note, StringComparison.Ordinal), $"{note} is lost"));
        }
    }

    private async Task EditAsync(string field, string? value)
    {
        // Opening the draft takes newer versions in, as the editor's page does.
        await editor.PostJsonAsync("/newsroom/api/drafts", new { articleId = story.Id });
        await draft.SetAsync(field, value);
    }

    private async Task PublishAsync(string? time, bool liftsEmbargo)
    {
        await editor.PostJsonAsync("/newsroom/api/drafts", new { articleId = story.Id });
        var waiting = (await draft.SendAsync("GET /check"))["waitingNotes.0.text"];
        string[] removedNotes = waiting is not null && random.Next(4) == 0 ? [waiting] : [];
        var note = random.Next(2) == 0 ? new { kind = "Update", text = $"Note {trail.Count}." } : null;

        var report = await draft.PublishAsync(
            new
            {
                time,
                liftsEmbargo,
                note,
                removedNotes,
                overwrites = true,
            }
        );

        trail.Add($"publish at {time} lifting {liftsEmbargo} with {note}: {report.Text}");
        if (report.Status != 200)
            return;
        notes.ExceptWith(removedNotes);
        if (note is not null)
            notes.Add(note.text);
        if (report["outcome"] == "published")
            await RequireOutAsync();
        else if (report["outcome"] == "scheduled" && (await story.ReadAsync())["state"] == "embargoed")
            await RequireComingAsync(report["time"]!);
    }

    private async Task UnscheduleAsync() => await draft.SendAsync("POST /unschedule");

    private async Task MoveAsync()
    {
        var time = PickTime();
        if ((await story.ReadAsync())["state"] == "embargoed" && await ActAsync("reschedule", ("time", time)))
            await RequireComingAsync(time);
    }

    private async Task ToggleAsync()
    {
        var state = (await story.ReadAsync())["state"];
        var page = WebUtility.HtmlDecode(await editor.GetPageAsync($"/newsroom/articles/{story.Id}"));
        var action = state switch
        {
            "published" => "unpublish",
            "embargoed" => "publish-now",
            _ => "republish",
        };
        var isDone = await ActAsync(action);
        if (state == "published")
            return;
        if (page.Contains("Readers get it now.", StringComparison.Ordinal))
            await RequireOutAsync();
        else if (page.Contains("Readers get it on", StringComparison.Ordinal))
            await RequireComingAsync((await story.ReadAsync())["article.embargo"]!);
        else
            Require(!isDone && page.Contains("would never get it", StringComparison.Ordinal), "nothing was announced");
    }

    // The editor never confirms that the translation may come first.
    private async Task TranslateAsync()
    {
        if (translationId is null)
        {
            if ((await story.ReadAsync())["state"] is not ("published" or "embargoed"))
                return;
            var french = await EditedDraft.CreateAsync(editor, new { articleId = story.Id, translateTo = "fr" });
            var report = await french.PublishAsync();
            trail.Add($"translate: {report.Text}");
            translationId = report.Status == 200 ? report["articleId"] : null;
            return;
        }
        var action = random.GetItems(["reschedule", "publish-now", "unschedule", "republish"], 1)[0];
        await ActOnAsync(translationId, action, ("time", PickTime()));
    }

    private async Task RequireTranslationBehindAsync()
    {
        wasOut |= await site.GetArticlePageAsync(story.Id) is not null;
        if (translationId is not null && !wasOut)
            Require(await site.GetArticlePageAsync(translationId) is null, "the translation is out first");
    }

    private Task<bool> ActAsync(string action, params (string, string)[] fields) =>
        ActOnAsync(story.Id, action, fields);

    private async Task<bool> ActOnAsync(string id, string action, params (string, string)[] fields)
    {
        var read = await story.SendAsync("GET /api/articles/" + id);
        var seen = ("seen", $"{read["version"]}-{read["state"]}");
        using var response = await editor.PostFormAsync($"/newsroom/articles/{id}/{action}", [seen, .. fields]);
        trail.Add($"{action} {id} {string.Join(' ', fields)}: {response.StatusCode}");
        return response.StatusCode < HttpStatusCode.BadRequest;
    }

    private async Task RequireOutAsync()
    {
        await site.SettleAsync();
        Require(await site.GetArticlePageAsync(story.Id) is not null, "it is not out");
    }

    private async Task RequireComingAsync(string announced)
    {
        var read = await story.ReadAsync();
        Require(read["state"] == "embargoed", "it does not wait");
        Require(Parse(read["article.embargo"]) == Parse(announced), "it has another time");
        Require(!(Parse(read["article.unpublishAt"]) <= Parse(announced)), "it expires before it comes out");
    }

    private void Require(bool holds, string fault) => Assert.True(holds, $"{fault} after:\n{string.Join('\n', trail)}");

    // The clock runs on during a step, and must not pass one of the story's times, which are whole minutes.
    private Task LeaveEndOfMinuteAsync() =>
        site.Now.Second < 30 ? Task.CompletedTask : site.AdvanceAsync(TimeSpan.FromSeconds(61 - site.Now.Second));

    private string PickTime() => GetTime(random.Next(3, 12));

    private string GetTime(int minutes) =>
        site.Now.AddMinutes(minutes).ToString("yyyy-MM-ddTHH:mm:00Z", CultureInfo.InvariantCulture);

    private static DateTimeOffset? Parse(string? time) =>
        time is null ? null : DateTimeOffset.Parse(time, CultureInfo.InvariantCulture);
}
