using Broadsheet.Audience.Readers;
using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Site.Members;
using Broadsheet.Stores.Documents;
using Broadsheet.Web;

namespace Broadsheet.Audience.Members;

/// <summary>Lists members page by page, the newest first.</summary>
internal sealed class MemberDirectory(
    DocumentCollection<Member> records,
    DocumentCollection<Reader> readers,
    MemberStore members,
    TimeProvider time
)
{
    private const int PageSize = AudienceClient.PageSize;

    public async Task<Result<MemberList>> ListAsync(MemberQuery query, int limit = PageSize)
    {
        if (query.Status is { Length: > 0 } status && !MemberQuery.Statuses.Contains(status))
            return new Problem($"status: give one of {string.Join(", ", MemberQuery.Statuses)}.");
        var after = TimePosition.Parse(query.After);
        if (after is null && !string.IsNullOrEmpty(query.After))
            return Paging.BadCursor;
        var entries = query.Email is null ? ListByLabelAsync(query, after) : ListByAddressAsync(query.Email, after);
        var found = await entries.Where(entry => Matches(entry.Member, query)).Take(limit + 1).ToListAsync();
        var next = found.Count > limit ? found[limit - 1].Position.ToString() : null;
        var page = await JoinReadersAsync([.. found.Take(limit).Select(entry => entry.Member)]);
        return new MemberList(page.ConvertAll(pair => members.Report(pair.Member, pair.Reader)), next);
    }

    /// <summary>The first page of the members whose address has a text.</summary>
    public async Task<List<MemberReport>> SearchAsync(string text) => [.. (await ListAsync(new(text))).Value!.Members];

    /// <summary>Pairs members with their addresses, in one query.</summary>
    public async Task<List<(Member Member, Reader Reader)>> JoinReadersAsync(IReadOnlyList<Member> page)
    {
        var found = await readers.ListAsync(new(Reader.ById.In(page.Select(member => member.ReaderId!))), default);
        return
        [
            .. page.Join(
                found.Where(reader => reader.Email is not null),
                member => member.ReaderId,
                reader => reader.Id,
                (member, reader) => (member, reader)
            ),
        ];
    }

    private bool Matches(Member member, MemberQuery query)
    {
        var all = member.ListGrants(time.Now());
        var grants = all.FindAll(grant => string.IsNullOrEmpty(query.Tier) || grant.Tier == query.Tier);
        // Ghost gives a complimentary tier as a subscription that costs nothing.
        var bought = member.Subscriptions.Where(paid => paid.Price.Amount > 0).SelectMany(paid => paid.ListGrants());
        return query.Status switch
        {
            MemberQuery.Paying => grants.Intersect(bought).Any(),
            MemberQuery.Granted => grants.Except(bought).Any(),
            MemberQuery.Free => all is [] && string.IsNullOrEmpty(query.Tier),
            _ => grants is not [] || string.IsNullOrEmpty(query.Tier),
        };
    }

    private IAsyncEnumerable<Entry> ListByLabelAsync(MemberQuery query, TimePosition? after)
    {
        DocumentQuery<Member> candidates = query switch
        {
            { Tier: { Length: > 0 } tier } => new(Member.ByLabel.Has(MemberLabels.ForTier(tier))),
            { Status: MemberQuery.Paying } => new(Member.ByLabel.Has(MemberLabels.Billed)),
            { Status: MemberQuery.Granted } => new(Member.ByLabel.Has(MemberQuery.Granted)),
            _ => new() { IsScan = true },
        };
        return TimePosition
            .ReadNewestAsync(records, candidates with { Limit = PageSize + 1 }, Member.ByJoined, Locate, after)
            .Where(member => member.ReaderId is not null)
            .Select(member => new Entry(member, Locate(member)));

        static TimePosition Locate(Member member) => new(member.Joined, member.Id);
    }

    private async IAsyncEnumerable<Entry> ListByAddressAsync(string text, TimePosition? after)
    {
        var part = text.Trim().ToLowerInvariant();
        DocumentQuery<Reader> all = new(Reader.ByMemberId.IsNot(null), Reader.ByEmail.Contains(part));
        var candidates = await readers.NarrowAsync(all, Reader.ByMemberAddress, [part], default);
        await foreach (
            var reader in TimePosition.ReadNewestAsync(
                readers,
                candidates with
                {
                    Limit = PageSize + 1,
                },
                Reader.ByJoined,
                Locate,
                after
            )
        )
            if (await members.FindAsync(reader) is { } member)
                yield return new(member, Locate(reader));

        static TimePosition Locate(Reader reader) => new(reader.Joined, reader.Id);
    }

    private sealed record Entry(Member Member, TimePosition Position);
}
