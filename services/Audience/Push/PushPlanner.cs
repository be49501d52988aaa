using Broadsheet.Audience.Sendings;
using Broadsheet.Clients.Audience;
using Broadsheet.Clients.Rendering;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Site;
using Broadsheet.Site.Newsletters;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Push;

/// <summary>
/// Creates the sending of a notification for each new story. It asks Rendering instead of taking events, so a lost
/// event costs nothing, a replayed one sends nothing, and the story's page exists.
/// </summary>
internal sealed class PushPlanner(
    DocumentCollection<Sending> sendings,
    DocumentCollection<Device> devices,
    RestoreHold hold,
    PushDispatcher dispatcher,
    RenderingServiceClient rendering,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    // Older stories are no news for a notification.
    private static readonly TimeSpan Window = TimeSpan.FromMinutes(30);

    public static string GetId(string articleId) => "push-" + articleId;

    public async Task RunAsync(CancellationToken stopping)
    {
        if (!site.Value.Notifications || await devices.ListAsync(new() { Limit = 1, IsScan = true }, stopping) is [])
            return;
        var now = time.Now();
        var isOnHold = await hold.IsOnAsync(stopping);
        foreach (var language in site.Value.Editions.Select(edition => edition.Language).Prepend(site.Value.Language))
        {
            var stories = await rendering
                .ListNewStoriesAsync(
                    new(language, now - Window, now.AddMinutes(1)) { IncludesBreaking = true },
                    stopping
                )
                .RequireAsync();
            // The dispatcher may look between two writes, so the earlier story must be there first.
            var news = stories
                .Select(story => (Story: story, Due: GetDue(story)))
                .Where(entry => entry.Due >= now - Window && !(entry.Story.AlertAt > now))
                .OrderBy(entry => entry.Due);
            foreach (var (story, due) in news)
                await PlanAsync(story, due, language, isOnHold, stopping);
        }
    }

    // Breaking news counts from the same time as in the bar, so an alert that arrives late notifies nobody.
    private static DateTimeOffset GetDue(NewStory story)
    {
        var usual = story.BreakingSince ?? story.Published;
        return story.AlertAt > usual ? story.AlertAt.Value : usual;
    }

    // A story that turns into breaking news goes out again, to the devices that have no record of it yet.
    private async Task PlanAsync(
        NewStory story,
        DateTimeOffset due,
        string language,
        bool isOnHold,
        CancellationToken stopping
    )
    {
        var planned = new Sending
        {
            Id = GetId(story.Id),
            Kind = MessageKind.Article,
            IsPush = true,
            IsBreaking = story.IsBreaking,
            Language = language,
            Articles = story.Id,
            Sections = [story.Section],
        };
        if (!IsNeeded(await sendings.FindAsync(planned.Id, stopping)))
            return;
        planned = planned.Activate(due);
        await sendings.UpsertAsync(
            planned.Id,
            known => IsNeeded(known) ? (isOnHold ? planned.Halt(SendingObstacle.Restored) : planned) : known,
            stopping
        );
        dispatcher.Wake();

        bool IsNeeded(Sending? known) =>
            known is null
            || (story.IsBreaking && !known.IsBreaking && !IsStopped(known))
            || (story.AlertAt > known.Due && !known.IsBegun);
    }

    // A sending that only gave up on some devices was not stopped.
    private static bool IsStopped(Sending sending) =>
        sending is { State: SendingState.Paused or SendingState.Cancelled, Obstacle: not SendingObstacle.Overdue };
}
