using Broadsheet.Audience.Lists;
using Broadsheet.Audience.Members;
using Broadsheet.Audience.Payments;
using Broadsheet.Audience.Readers;
using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Site;
using Broadsheet.Site.Members;
using Broadsheet.Site.Newsletters;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Desk;

/// <summary>
/// Gives Ghost's members their accounts. It sends nothing, only reads from Stripe, and can be repeated.
/// </summary>
internal sealed class MemberImporter(
    DocumentCollection<Reader> readers,
    DocumentCollection<Member> records,
    ReaderImporter lists,
    MemberStore members,
    StripeApi stripe,
    StripeSync sync,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    private const int BatchSize = 250;

    // The newsroom waits 25 s for the report.
    private static readonly TimeSpan TimeLimit = TimeSpan.FromSeconds(15);

    public async Task<Result<MemberImportReport>> ImportAsync(MemberImportOrder order)
    {
        var started = time.GetTimestamp();
        var read = GhostMemberCsv.Read(TextFile.Decode(order.Members, site.Value.Language), site.Value.Tiers);
        if (read.Value is not { } list)
            return read.Problem!;
        if (FindObstacle(order, list) is { } obstacle)
            return obstacle;
        var bounced = order.Bounced is []
            ? default
            : ReaderCsv
                .Read(TextFile.Decode(order.Bounced, site.Value.Language))
                .Then<ListReader>(csv => new ListReader(
                    csv,
                    new() { FileStatus = RowStatus.Bounced },
                    Choice.All,
                    time.Now()
                ));
        if ((bounced.Problem?.Detail ?? (bounced.Value?.Rejected is [var first, ..] ? first : null)) is { } fault)
            return new Problem($"The list of bounced addresses cannot be read. {fault}");
        var (added, skipped, remaining) = (new List<GhostMember>(), 0, list.Members.Count);
        foreach (var batch in list.Members.Chunk(BatchSize).TakeWhile(_ => time.GetElapsedTime(started) < TimeLimit))
        {
            var rejectedBefore = list.Rejected.Count;
            var fresh = await SelectNewAsync(batch, list.Rejected);
            if (!order.IsDryRun)
            {
                var entries = batch.Select(row =>
                    CreateEntry(row, order.Newsletter, fresh.Contains(row), bounced.Value)
                );
                await lists.ApplyAsync(
                    [.. entries],
                    site.Value.FindNewsletter(order.Newsletter)?.Language,
                    isDryRun: false,
                    default
                );
                await Task.WhenAll(fresh.Select(AddAsync));
            }
            added.AddRange(fresh);
            skipped += batch.Length - fresh.Count - (list.Rejected.Count - rejectedBefore);
            remaining -= batch.Length;
        }
        return new MemberImportReport(
            added.Count,
            added.Count(row => row.CustomerId is not null),
            added.Count(row => row.GivenTiers.Count > 0),
            skipped,
            remaining,
            list.Rejected
        );
    }

    private Problem? FindObstacle(MemberImportOrder order, GhostMemberCsv list)
    {
        if (!site.Value.HasAccounts())
            return new("This site has no accounts. Import Ghost's tiers first.", StatusCodes.Status409Conflict);
        if (order.Newsletter is not null && site.Value.FindNewsletter(order.Newsletter) is null)
            return SendingDesk.UnknownNewsletter;
        if (list.Members.TrueForAll(row => row.CustomerId is null))
            return null;
        if (!stripe.IsConfigured)
            return new("Some members pay through Stripe. Set Stripe__SecretKey first.", StatusCodes.Status409Conflict);
        return site.Value.Tiers.TrueForAll(tier => tier.StripeProducts is [])
            ? new(
                "Some members pay through Stripe, but no tier names its Stripe products. Import Ghost's tiers first.",
                StatusCodes.Status409Conflict
            )
            : null;
    }

    private async Task<List<GhostMember>> SelectNewAsync(GhostMember[] batch, List<string> rejected)
    {
        var known = await readers.ListAsync(
            new(Reader.ById.In(batch.Select(row => Reader.DeriveId(row.Email)))),
            default
        );
        var accounts = await records.ListAsync(
            new(Member.ById.In(known.Select(reader => reader.MemberId).OfType<string>())),
            default
        );
        var payers = await records.ListAsync(
            new(Member.ByCustomerId.In(batch.Select(row => row.CustomerId).OfType<string>()))
            {
                OrderBy = Member.ByCustomerId,
            },
            default
        );
        var fresh = new List<GhostMember>();
        foreach (var row in batch)
        {
            var id = Reader.DeriveId(row.Email);
            var account = accounts.FirstOrDefault(member => member.ReaderId == id);
            var payer = payers.FirstOrDefault(member => member.CustomerId == row.CustomerId);
            var isErased = known.Any(reader => reader.Id == id && reader.IsErased);
            var isLinked = row.CustomerId is null || payer is not null;
            if (isErased && !isLinked)
                rejected.Add(
                    $"Line {row.Line}: this reader was erased here. Check in Stripe that the payments have ended."
                );
            else if (isErased)
                continue;
            else if (row.CustomerId is not null && (payer is null ? KeepsCustomer(account) : payer.Id != account?.Id))
                rejected.Add(
                    $"Line {row.Line}: the member has another Stripe customer here, or the customer another member."
                );
            // A later export may have the customer of somebody who has begun to pay since.
            else if (account?.IsImported != true || !isLinked)
                fresh.Add(row);
        }
        return fresh;
    }

    // The customer that an abandoned checkout has left gives way to Ghost's.
    private static bool KeepsCustomer(Member? member) =>
        member is { CustomerId: not null } and ({ IsImported: true } or { Subscriptions: [_, ..] });

    // Opt-outs and bounces count also for those who were imported before, and if the site has no newsletter yet.
    private ReaderEntry CreateEntry(GhostMember row, string? newsletter, bool isNew, ListReader? bounced)
    {
        var choice = new Choice(newsletter ?? Choice.All, row.WantsMail, ConsentOrigin.Import, null, time.Now());
        var counts = !row.WantsMail || (isNew && newsletter is not null);
        return new(row.Email, counts ? [choice] : [], bounced?.Entries.GetValueOrDefault(row.Email)?.Suppression);
    }

    private async Task AddAsync(GhostMember row)
    {
        var member = await members.EnsureAsync(row.Email, site.Value.Language);
        // The file lacks the end of a gift, so it gets the longest period that a tier is sold for.
        DateTimeOffset? end = row.IsGift ? time.Now().AddYears(1) : null;
        await members.ChangeAsync(member.Id, known =>
            row.GivenTiers.Aggregate(
                known with
                {
                    IsImported = true,
                    CustomerId = KeepsCustomer(known) ? known.CustomerId : row.CustomerId ?? known.CustomerId,
                    Joined = row.Joined ?? known.Joined,
                },
                (changed, tier) => changed.Grant(new(tier, end, GrantOrigin.Import))
            )
        );
        if (row.CustomerId is not null)
            await sync.QueueAsync(row.CustomerId);
    }
}
