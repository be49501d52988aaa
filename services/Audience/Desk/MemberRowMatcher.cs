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
    public async Task<List<Match>> MatchAsync(GhostMember[] batch)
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
                    known.GetValueOrDefault(row.Terms.ReaderId),
                    accounts.FirstOrDefault(member => member.ReaderId == row.Terms.ReaderId)
                )
            );
        return matches;
    }

    private async Task<Match> MatchAsync(GhostMember row, Reader? reader, Member? account)
    {
        account ??= await members.FindAsync(await store.FindSuccessorAsync(reader));
        var isErased = account is null && reader?.IsErased == true;
        if (account is null && !isErased)
            account = await FindMovedAsync(row);
        var match = new Match(row, account, isErased);
        foreach (var customer in row.Customers.Except(account?.ListCustomers() ?? []))
        {
            if (isErased)
                return match with { Fault = "this reader was erased here. Needs attention lists payments that go on." };
            if (await members.FindByCustomerAsync(customer) is not null)
                return match with { Fault = "its Stripe customer belongs to another member here." };
        }
        return match;
    }

    // Lists from elsewhere may all count their rows from 1, so the time of the sign-up must agree too.
    private async Task<Member?> FindMovedAsync(GhostMember row)
    {
        if (row.Terms.SourceId is not { } id || row.Joined is null)
            return null;
        var found = await members.FindByLabelAsync(MemberLabels.ForSource(id));
        return found?.Joined.ToUnixTimeSeconds() == row.Joined.Value.ToUnixTimeSeconds() ? found : null;
    }

    /// <summary>A row with its account, if it has one, or with the reason why it is left out.</summary>
    internal sealed record Match(GhostMember Row, Member? Account, bool IsErased, string? Fault = null)
    {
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
