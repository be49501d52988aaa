using Broadsheet.Audience.Lists;
using Broadsheet.Audience.Members;
using Broadsheet.Audience.Payments;
using Broadsheet.Audience.Readers;
using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Site;
using Broadsheet.Site.Newsletters;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Desk;

/// <summary>
/// Gives the members of a list their accounts. It sends no mail, and a later list applies what has changed.
/// </summary>
internal sealed class MemberImporter(
    MemberRowMatcher matcher,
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
            return new Problem($"The list of bounced addresses cannot be read. {fault}")
                .WithCode("member.bounced")
                .At("bounced");
        var known = await matcher.LoadAsync(list.Members);
        var hasReadAll = list.Rejected is [];
        var matches = new List<MemberRowMatcher.Match>();
        var remarks = new List<string>();
        foreach (var batch in list.Members.Chunk(BatchSize).TakeWhile(_ => time.GetElapsedTime(started) < TimeLimit))
        {
            var matched = await matcher.MatchAsync(batch, known);
            remarks.AddRange(await ApplyAsync(matched, order, bounced.Value));
            matches.AddRange(matched);
        }
        list.Rejected.AddRange(
            matches.Where(match => match.Fault is not null).Select(match => $"Line {match.Row.Line}: {match.Fault}")
        );
        var remaining = list.Members.Count - matches.Count;
        var missing = remaining == 0 ? ListMissing(known.Imported, matches) : [];
        if (order.IsFinal && missing is not [] && (!hasReadAll || matches is []))
        {
            remarks.Insert(
                0,
                $"The file is empty or has unreadable rows, so the {missing.Count} members it lacks stay."
            );
            missing = [];
        }
        else if (order is { IsFinal: true, IsDryRun: false })
            foreach (var batch in missing.Chunk(BatchSize))
                await Task.WhenAll(batch.Select(member => RemoveAsync(member, order.Newsletter)));
        var added = matches.FindAll(match => match.IsNew);
        return new MemberImportReport(
            added.Count,
            added.Count(match => match.Row.Customers.Count > 0),
            added.Count(match => match.Row.Terms.Grants.Count > 0),
            matches.Count(match => match is { IsChanged: false, Fault: null }),
            remaining,
            list.Rejected
        )
        {
            Updated = matches.Count(match => match is { IsChanged: true, IsNew: false }),
            Missing = missing.Count,
            Remarks = remarks,
        };
    }

    private Problem? FindObstacle(MemberImportOrder order, GhostMemberCsv list)
    {
        if (!site.Value.HasAccounts())
            return new Problem(
                "This site has no accounts. Import Ghost's tiers first.",
                StatusCodes.Status409Conflict
            ).WithCode("member.noAccounts");
        if (order.Newsletter is not null && site.Value.FindNewsletter(order.Newsletter) is null)
            return SendingDesk.UnknownNewsletter;
        return stripe.IsConfigured || list.Members.TrueForAll(row => row.Customers is [])
            ? null
            : new Problem(
                "Some members pay through Stripe. Set Stripe__SecretKey first.",
                StatusCodes.Status409Conflict
            ).WithCode("stripe.needed");
    }

    // Returns the remarks.
    private async Task<List<string>> ApplyAsync(
        List<MemberRowMatcher.Match> batch,
        MemberImportOrder order,
        ListReader? bounced
    )
    {
        foreach (var match in batch.Where(match => match.HasMoved && !order.IsDryRun))
            if (await members.FindReaderAsync(match.Account) is { } former)
                await members.MoveAsync(match.Account!, former, match.Row.Email);
        foreach (var match in batch.Where(match => match is { IsTaken: true, Former: not null } && !order.IsDryRun))
            await HandOverAsync(match, order.Newsletter);
        var entries = batch.ConvertAll(match => CreateEntry(match, order, bounced));
        var changes = await lists.ApplyAsync(
            entries,
            site.Value.FindNewsletter(order.Newsletter)?.Language,
            order.IsDryRun,
            default
        );
        if (!order.IsDryRun)
        {
            await Task.WhenAll(batch.Where(match => match.IsChanged).Select(SaveAsync));
            await sync.QueueUnlinkedAsync(batch.Select(match => match.Row.Terms.ReaderId));
        }
        return
        [
            .. batch
                .Zip(changes, (match, change) =>
                    ListRemarks(match, change).Select(remark => $"Line {match.Row.Line}: {remark}")
                )
                .SelectMany(remarks => remarks),
        ];
    }

    private static IEnumerable<string> ListRemarks(MemberRowMatcher.Match match, ReaderImporter.Change change)
    {
        if (match is { IsChanged: true, Row.IsUnexplained: true })
            yield return "its tier is neither complimentary nor paid at Stripe, and is given without an end.";
        if (match.HasMoved || match is { IsTaken: true, Former: not null })
            yield return "the membership moves to this new address.";
        if (
            change.Entry.Choices is [{ IsSubscribed: true } choice]
            && change.After?.ListWanted().Contains(choice.Newsletter) != true
        )
            yield return "it is subscribed in the file, but an opt-out here or in an earlier list stands.";
    }

    // Opt-outs and bounces count also for rows that are left out, and if the site has no newsletter yet.
    private ReaderEntry CreateEntry(MemberRowMatcher.Match match, MemberImportOrder order, ListReader? bounced)
    {
        var row = match.Row;
        var choice = new Choice(order.Newsletter ?? Choice.All, row.WantsMail, ConsentOrigin.Import, null, time.Now());
        var isCurrentAddress = match.Account is null || match.HasMoved || match.Account.ReaderId == row.Terms.ReaderId;
        var counts = !row.WantsMail || (match.IsTaken && isCurrentAddress && order.Newsletter is not null);
        return new(row.Email, counts ? [choice] : [], bounced?.Entries.GetValueOrDefault(row.Email)?.Suppression)
        {
            ReplacesLists = order.IsFinal,
        };
    }

    private async Task SaveAsync(MemberRowMatcher.Match match)
    {
        var row = match.Row;
        var member = match.Account ?? await members.EnsureAsync(row.Email, site.Value.Language);
        var saved = await members.ChangeAsync(member.Id, known =>
            row.Customers.Aggregate(row.Terms.ApplyTo(known, time.Now()), (linked, id) => linked.Link(id)) with
            {
                Joined = row.Joined ?? known.Joined,
            }
        );
        if (saved?.CustomerId is { } customer)
            await sync.QueueAsync(customer);
    }

    private static List<Member> ListMissing(List<Member> imported, List<MemberRowMatcher.Match> matches)
    {
        var seen = matches
            .SelectMany(match => new[] { match.Account?.Id, match.Former?.Id, match.Row.Terms.ReaderId })
            .ToHashSet();
        return imported.FindAll(member =>
            member.Import?.IsRemoved != true && !seen.Contains(member.Id) && !seen.Contains(member.ReaderId)
        );
    }

    private async Task HandOverAsync(MemberRowMatcher.Match match, string? newsletter)
    {
        await RemoveAsync(match.Former!, newsletter);
        await members.ChangeAsync(match.Former!.Id, known =>
            match.Row.Customers.Aggregate(known, (rest, id) => rest.Unlink(id)) with
            {
                Import = null,
                IsImported = false,
            }
        );
    }

    // The account stays, with its payments and all that it has got here.
    private async Task RemoveAsync(Member member, string? newsletter)
    {
        var hasImportedAddress = ImportedRow.Find(member).ReaderId == member.ReaderId;
        if (newsletter is not null && hasImportedAddress && await members.FindReaderAsync(member) is { } reader)
        {
            var choice = new Choice(newsletter, false, ConsentOrigin.Import, null, time.Now());
            await lists.ApplyAsync([new(reader.Email!, [choice])], null, isDryRun: false, default);
        }
        var row = ImportedRow.Find(member) with { Grants = [], PaidTier = null, IsRemoved = true };
        await members.ChangeAsync(member.Id, known => row.ApplyTo(known, time.Now()));
    }
}
