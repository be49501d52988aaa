using Broadsheet.Audience.Members;
using Broadsheet.Audience.Sendings;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Site.Members;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Desk;

/// <summary>
/// Tells Webhooks of changed members. A record shows by itself that it differs from its last announcement, so no
/// writer can forget one, and no crash loses one.
/// </summary>
internal sealed class MemberAnnouncer(
    DocumentCollection<Member> records,
    RestoreHold hold,
    IHttpClientFactory clients,
    IConfiguration configuration,
    TimeProvider time
) : Job(new("member-webhooks", TimeSpan.FromSeconds(2)) { IsPolling = true })
{
    private const int BatchSize = 250;
    private static readonly TimeSpan IdleInterval = TimeSpan.FromMinutes(1);

    private long seenWrites;
    private DateTimeOffset seenAt;

    public override async Task RunAsync(CancellationToken stopping)
    {
        var writes = records.Writes;
        if (writes == seenWrites && time.Now() - seenAt < IdleInterval)
            return;
        await AnnounceAsync(new(Member.ByLabel.Has(MemberLabels.Unannounced)), stopping);
        await AnnounceAsync(new(Member.ByAnnounceAt.AtMost(time.Now())) { OrderBy = Member.ByAnnounceAt }, stopping);
        seenWrites = writes;
        seenAt = time.Now();
    }

    private async Task AnnounceAsync(DocumentQuery<Member> due, CancellationToken stopping)
    {
        while (await records.ListAsync(due with { Limit = BatchSize }, stopping) is [_, ..] batch)
        {
            // A restore may be a rehearsal.
            if (await hold.IsOnAsync(stopping))
                return;
            var now = time.Now();
            var client = clients.CreateClient(nameof(MemberAnnouncer));
            client.ConfigureForService(configuration, ServiceOptions.IngestionName);
            var changes = batch.SelectMany(member => MemberAnnouncement.ListChanges(member, now)).ToList();
            using var response = await client.PostAsJsonAsync(MembershipChange.Path, changes, stopping);
            response.EnsureSuccessStatusCode();
            await Task.WhenAll(
                batch.Select(member => records.ChangeAsync(member.Id, known => Mark(known, member, now), stopping))
            );
        }
    }

    private static Member Mark(Member known, Member announced, DateTimeOffset now) =>
        known.Announced == announced.Announced
            ? known with
            {
                Announced = MemberAnnouncement.Create(announced, now),
                AnnounceAt = announced.ListGrants(now).Min(grant => grant.End),
            }
            : known;
}
