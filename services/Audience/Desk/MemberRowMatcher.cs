using Broadsheet.Audience.Members;
using Broadsheet.Audience.Readers;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Desk;

/// <summary>Finds the accounts that the rows of an import are about, also after a change of address.</summary>
internal sealed class MemberRowMatcher(
    DocumentCollection<Reader> readers,
    DocumentCollection<Member> records,
    MemberStore members,
    ReaderStore store
)
{
    /// <summary>
    /// Reads the accounts that a row can name by other means than its address, once for a whole file.
    /// </summary>
    public async Task<KnownMembers> LoadAsync(IEnumerable<GhostMember> rows)
    {
        var all = await records
            .ScanPagesAsync(default)
            .Where(member => member.IsImported || member.Import is not null || member.CustomerId is not null)
            .ToListAsync();
        var owners = all.SelectMany(member => member.ListCustomers(), (member, id) => (Customer: id, member.Id));
        return new(
            all.FindAll(member => member.IsImported),
            all.ToLookup(member => member.Import?.SourceId),
            owners.ToLookup(pair => pair.Customer, pair => pair.Id),
            [.. rows.Select(row => row.Terms.SourceId).OfType<string>()]
        );
    }

    public async Task<List<Match>> MatchAsync(GhostMember[] batch, KnownMembers others)
    {
        var known = (
            await readers.ListAsync(new(Reader.ById.In(batch.Select(row => row.Terms.ReaderId))), default)
        ).ToDictionary(reader => reader.Id);
        var accounts = await records.ListAsync(
            new(Member.ById.In(known.Values.Select(reader => reader.MemberId).OfType<string>())),
            default
        );
        var matches = new List<Match>();
        foreach (var row in batch)
            matches.Add(
                await MatchAsync(
                    row,
                    others,
                    known.GetValueOrDefault(row.Terms.ReaderId),
                    accounts.FirstOrDefault(member => member.ReaderId == row.Terms.ReaderId)
                )
            );
        return matches;
    }

    private async Task<Match> MatchAsync(GhostMember row, KnownMembers others, Reader? reader, Member? account)
    {
        var earlier = row.Terms.SourceId is null ? [] : others.BySource[row.Terms.SourceId];
        var own = earlier.FirstOrDefault(member => member.ReaderId is not null);
        // The member has moved here, so somebody else may have taken the row's address.
        if (own?.Import!.ReaderId == row.Terms.ReaderId)
            account = own;
        if (IsSomebodyElse(account))
            return new(row, own, false, "another member of the list still has this address here. Import again.");
        var successor = (account ?? own) is null
            ? await members.FindAsync(await store.FindSuccessorAsync(reader))
            : null;
        account ??= IsSomebodyElse(successor) ? null : own ?? successor;
        var isErased = account is null && (earlier.Any() || (reader?.IsErased == true && successor is null));
        var former = own?.Id == account?.Id ? null : own;
        var match = new Match(row, account, isErased) { Former = former };
        foreach (var customer in row.Customers.Except(account?.ListCustomers() ?? []))
        {
            if (isErased)
                return match with { Fault = "this reader was erased here. Needs attention lists payments that go on." };
            if (others.Owners[customer].Any(owner => owner != former?.Id))
                return match with { Fault = "its Stripe customer belongs to another member here." };
        }
        return match;

        bool IsSomebodyElse(Member? member) =>
            member?.Import?.SourceId is { } id && id != row.Terms.SourceId && others.Listed.Contains(id);
    }

    /// <summary>The site's members, and the people of the file.</summary>
    /// <param name="Imported">The imported members.</param>
    /// <param name="BySource">Members by their <see cref="ImportedRow.SourceId"/>, erased ones included.</param>
    /// <param name="Owners">Ids of members by their customers.</param>
    /// <param name="Listed">The source ids in the file.</param>
    internal sealed record KnownMembers(
        List<Member> Imported,
        ILookup<string?, Member> BySource,
        ILookup<string, string> Owners,
        HashSet<string> Listed
    );

    /// <summary>A row with its account, if it has one, or with the reason why it is left out.</summary>
    internal sealed record Match(GhostMember Row, Member? Account, bool IsErased, string? Fault = null)
    {
        /// <summary>The account of the row's earlier address, if the new one has an account of its own.</summary>
        public Member? Former { get; init; }

        public bool IsTaken => !IsErased && Fault is null;

        public bool IsNew => IsTaken && Account?.IsImported != true;

        public bool IsChanged =>
            IsTaken && (!Row.Terms.IsSameAs(Account?.Import) || Row.Customers.Except(Account!.ListCustomers()).Any());

        /// <summary>Whether the address has changed in the other system, and not here.</summary>
        public bool HasMoved =>
            IsTaken
            && Account?.Import is { } last
            && last.ReaderId == Account.ReaderId
            && last.ReaderId != Row.Terms.ReaderId;
    }
}
