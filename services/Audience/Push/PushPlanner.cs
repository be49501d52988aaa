using Broadsheet.Audience.Sendings;
using Broadsheet.Clients.Audience;
using Broadsheet.Clients.Rendering;
using Broadsheet.Clients.Storage;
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
    Dispatcher<PushChannel> dispatcher,
    RenderingServiceClient rendering,
    TimelineClient timelines,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    // Older stories are no news for a notification.
    private static readonly TimeSpan Window = TimeSpan.FromMinutes(30);

    public async Task RunAsync(CancellationToken stopping)
    {
        if (!site.Value.Notifications || await devices.ListAsync(new() { Limit = 1, IsScan = true }, stopping) is [])
            return;
        var (now, isOnHold) = (time.Now(), await hold.IsOnAsync(stopping));
        foreach (var language in site.Value.Editions.Select(edition => edition.Language).Prepend(site.Value.Language))
        {
            var stories = await rendering
                .ListNewStoriesAsync(
                    new(language, now - Window, now.AddMinutes(1)) { IncludesBreaking = true },
                    stopping
                )
                .RequireAsync();
            foreach (var story in stories.Where(story => story.Published >= now - Window))
                await PlanAsync(story, language, isOnHold, stopping);
            // An older story is news from the moment at which it is marked as breaking.
            var older = stories
                .Where(story => story.Published < now - Window && story.Published > now - DigestSchedule.MaxDelay)
                .ToDictionary(story => story.Id);
            // Without Storage, the other editions are still planned, and a later run finds these.
            if (await timelines.ListAsync(older.Keys, stopping).OrNullIfUnavailableAsync() is not { } marked)
                continue;
            foreach (var article in marked.Where(article => article.BreakingSince >= now - Window))
                await PlanAsync(
                    older[article.Id] with
                    {
                        Published = article.BreakingSince!.Value,
                    },
                    language,
                    isOnHold,
                    stopping
                );
        }
    }

    // A story that turns into breaking news goes out again, to the devices that have no record of it yet.
    private async Task PlanAsync(NewStory story, string language, bool isOnHold, CancellationToken stopping)
    {
        var planned = new Sending
        {
            Id = "push-" + story.Id,
            Kind = MessageKind.Article,
            IsPush = true,
            IsBreaking = story.IsBreaking,
            Language = language,
            Articles = story.Id,
            Sections = [story.Section],
        };
        var earlier = await sendings.FindAsync(planned.Id, stopping);
        if (!IsNeeded(earlier))
            return;
        planned = planned.Activate(earlier is null ? story.Published : time.Now());
        await sendings.UpsertAsync(
            planned.Id,
            known => IsNeeded(known) ? (isOnHold ? planned.Halt(SendingObstacle.Restored) : planned) : known,
            stopping
        );
        dispatcher.Wake();

        bool IsNeeded(Sending? known) =>
            known is null || (story.IsBreaking && known is { IsBreaking: false, State: SendingState.Done });
    }
}
