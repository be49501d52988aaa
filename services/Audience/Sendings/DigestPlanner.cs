using System.Globalization;
using Broadsheet.Audience.Readers;
using Broadsheet.Clients.Audience;
using Broadsheet.Clients.Rendering;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Site;
using Broadsheet.Site.Newsletters;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Sendings;

/// <summary>Creates the sending of each digest that is due. Any process may do so, as a day has one id.</summary>
internal sealed class DigestPlanner(
    DocumentCollection<Sending> sendings,
    DocumentCollection<Reader> readers,
    DocumentCollection<Marker> markers,
    SendingStore store,
    RestoreHold hold,
    MailDispatcher dispatcher,
    RenderingServiceClient rendering,
    TimelineClient timelines,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    public async Task RunAsync(CancellationToken stopping)
    {
        if (site.Value.Newsletters.Count == 0)
            return;
        var isOnHold = await hold.IsOnAsync(stopping);
        foreach (var newsletter in site.Value.Newsletters)
        {
            var (id, now) = ("digest " + newsletter.Id, time.Now());
            var schedule = $"{newsletter.Digest} {newsletter.Day} {newsletter.Hour} {site.Value.TimeZone}";
            // A new or changed schedule begins now, and does not make up for a time that has passed.
            var handled = await markers.FindAsync(id, stopping);
            if (handled?.Value != schedule)
                await markers.SetAsync(handled = new(id, schedule, now), stopping);
            var due = DigestSchedule.FindLatest(newsletter, site.Value.FindZone(), now);
            if (newsletter.Digest == DigestFrequency.None || due <= handled.Time)
                continue;
            await CreateAsync(newsletter, due, isOnHold, stopping);
            await markers.SetAsync(handled with { Time = due }, stopping);
        }
    }

    /// <summary>The stories of a digest at a time, without those that the newsletter has had.</summary>
    public async Task<List<NewStory>> ListStoriesAsync(
        NewsletterOptions newsletter,
        DateTimeOffset end,
        CancellationToken cancellation
    )
    {
        var recent = await store.ListAsync(
            isPush: false,
            int.MaxValue,
            cancellation,
            Sending.ByDue.AtLeast(DigestSchedule.GetStart(newsletter, end) - DigestSchedule.MaxDelay),
            Sending.ByNewsletter.Is(newsletter.Id)
        );
        var earlier = recent.Where(sending => sending.IsBegun || sending.IsOpen()).ToList();
        var sent = earlier.SelectMany(sending => sending.ListArticleIds()).ToHashSet();
        var last = earlier.Find(sending => sending.Kind == MessageKind.Digest);
        var start = DigestSchedule.GetStart(newsletter, end, last?.Until ?? last?.Due);
        var query = new NewStoryQuery(
            site.Value.GetEditionLanguage(newsletter.Language),
            start - DigestSchedule.MaxDelay,
            end
        );
        var dated = await rendering.ListNewStoriesAsync(query, cancellation).RequireAsync();
        // Feeds and agencies date their stories themselves. Only Storage knows when readers got them here.
        var unsent = dated.FindAll(story => !sent.Contains(story.Id));
        var older = await timelines
            .ListAsync(unsent.Where(story => story.Published < start).Select(story => story.Id), cancellation)
            .RequireAsync();
        var late = older.Where(article => article.Released >= start).Select(article => article.Id).ToHashSet();
        var stories = unsent.FindAll(story => story.Published >= start || late.Contains(story.Id));
        // No reader's digest can show more of one section, whichever others the reader follows.
        var kept = stories
            .GroupBy(story => story.Section)
            .SelectMany(section => section.Take(MailChannel.MaxStories))
            .ToHashSet();
        return stories.FindAll(kept.Contains);
    }

    private async Task CreateAsync(
        NewsletterOptions newsletter,
        DateTimeOffset due,
        bool isOnHold,
        CancellationToken stopping
    )
    {
        if (await readers.CountAsync(Reader.SelectSubscribers(newsletter.Id), stopping) == 0)
            return;
        if (await ListStoriesAsync(newsletter, due, stopping) is not [_, ..] stories)
            return;
        var digest = new Sending
        {
            Id = string.Create(CultureInfo.InvariantCulture, $"digest-{due:yyyyMMdd}-{newsletter.Id}"),
            Kind = MessageKind.Digest,
            Until = due.ToUniversalTime(),
            Newsletter = newsletter.Id,
            Language = site.Value.GetEditionLanguage(newsletter.Language),
            Articles = string.Join(' ', stories.Select(story => story.Id)),
            Sections = [.. stories.Select(story => story.Section)],
        }.Activate(due.ToUniversalTime());
        await sendings.UpsertAsync(
            digest.Id,
            known => known ?? (isOnHold ? digest.Halt(SendingObstacle.Restored) : digest),
            stopping
        );
        dispatcher.Wake();
    }
}
