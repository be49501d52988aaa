using Broadsheet.Clients.Audience;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Comments;
using Broadsheet.Newsroom.Mail.Outbox;
using Broadsheet.Newsroom.People;
using Broadsheet.Site;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Newsletters;

/// <summary>Mails the administrators when a mailbox provider has refused most of a sending.</summary>
internal sealed class BlockNotifier(
    AudienceClient audience,
    DocumentCollection<DeskNotice> notices,
    IOptions<SiteOptions> site,
    IServiceScopeFactory scopes
) : Job(new("block-notices", TimeSpan.FromMinutes(1)) { FirstPause = TimeSpan.FromMinutes(1), IsRoutine = true })
{
    private const string NoticeId = "blocks";

    public override async Task RunAsync(CancellationToken stopping)
    {
        if (site.Value.Newsletters.Count == 0)
            return;
        var blocks = await audience.ListBlocksAsync(stopping).RequireAsync();
        if (blocks is [])
            return;

        await using var scope = scopes.CreateAsyncScope();
        var people = await scope.ServiceProvider.GetRequiredService<PeopleDirectory>().ListAsync(stopping);
        var outbox = scope.ServiceProvider.GetRequiredService<StaffOutbox>();
        foreach (var sending in (await ClaimAsync(blocks)).GroupBy(block => block.SendingId))
        {
            var path = $"{NewsletterRoutes.Url}/sendings/{sending.Key}";
            var details = string.Join(
                '\n',
                sending.Select(block => $"{block.Domain} ({block.Readers}): {block.Reply}")
            );
            foreach (var person in people.Where(person => person.May(Permissions.Administer)))
            {
                var mail = StaffMail.Create(StaffMailKind.ReviewRequest, person.Id, path);
                await outbox.AddAsync(mail with { Topic = "blocked", Details = details });
            }
        }
    }

    // One atomic write, so that two processes do not both send.
    private async Task<List<DomainBlock>> ClaimAsync(List<DomainBlock> blocks)
    {
        List<DomainBlock> news = [];
        await notices.UpsertAsync(
            NoticeId,
            known =>
            {
                news = blocks.FindAll(block => known is null || block.Noticed > known.Sent);
                return news is [] ? known : new(NoticeId, news.Max(block => block.Noticed));
            },
            default
        );
        return news;
    }
}
