using System.Globalization;
using Broadsheet.Audience.Readers;
using Broadsheet.Clients.Audience;
using Broadsheet.Clients.Rendering;
using Broadsheet.Contracts;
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
    Dispatcher<MailChannel> dispatcher,
    RenderingServiceClient rendering,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    public async Task RunAsync(CancellationToken stopping)
    {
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
    public async Task<Result<List<NewStory>>> ListStoriesAsync(
        NewsletterOptions newsletter,
        DateTimeOffset end,
        CancellationToken cancellation
    )
    {
        var start = DigestSchedule.GetStart(newsletter, end);
        var earlier = await store.ListAsync(
            isPush: false,
            int.MaxValue,
            cancellation,
            Sending.ByDue.AtLeast(start),
            Sending.ByNewsletter.Is(newsletter.Id)
        );
        var sent = earlier
            .Where(sending => sending.IsBegun || sending.State == SendingState.Active)
            .SelectMany(sending => sending.ListArticleIds())
            .ToHashSet();
        var query = new NewStoryQuery(site.Value.GetEditionLanguage(newsletter.Language), start, end);
        return (await rendering.ListNewStoriesAsync(query, cancellation)).Then<List<NewStory>>(stories =>
            stories.Where(story => !sent.Contains(story.Id)).Take(Sending.StoryLetters.Length).ToList()
        );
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
        var found = await ListStoriesAsync(newsletter, due, stopping);
        if ((found.Value ?? throw new HttpRequestException(found.Problem!.Detail)) is not [_, ..] stories)
            return;
        var digest = new Sending
        {
            Id = string.Create(CultureInfo.InvariantCulture, $"digest-{due:yyyyMMdd}-{newsletter.Id}"),
            Kind = MessageKind.Digest,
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
