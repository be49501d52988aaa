using System.Security.Cryptography;
using Broadsheet.Audience.Readers;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Modules;
using Broadsheet.Hosting.People;
using Broadsheet.Site;
using Broadsheet.Site.Members;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Members;

/// <summary>
/// Creates, finds and changes accounts. An address has an account only while both records name each other, so a crash
/// between two writes never gives two addresses one account.
/// </summary>
internal sealed class MemberStore(
    DocumentCollection<Member> members,
    DocumentCollection<Reader> readers,
    PersonalData personalData,
    TimeProvider time
)
{
    public async Task<Member?> FindAsync(string? id) =>
        id is not null && await members.FindAsync(id, default) is { ReaderId: not null } found ? found : null;

    public async Task<Member?> FindAsync(Reader? reader) =>
        await FindAsync(reader?.MemberId) is { } found && found.ReaderId == reader!.Id ? found : null;

    /// <summary>Follows a merge, because another system may have stored the id of the newer account.</summary>
    public async Task<string> ResolveIdAsync(string id) => (await members.FindAsync(id, default))?.MergedInto ?? id;

    public async Task<Member?> FindByCustomerAsync(string id) =>
        await members.ListAsync(new(Member.ByCustomerId.Is(id)), default) is [var found, ..]
            ? found
            : await FindByLabelAsync(id);

    public async Task<Member?> FindByLabelAsync(string label) =>
        (await members.ListAsync(new(Member.ByLabel.Has(label)) { Limit = 1 }, default)).SingleOrDefault();

    public async Task<Member?> FindByReaderAsync(string? readerId) =>
        readerId is null ? null : await FindAsync(await readers.FindAsync(readerId, default));

    /// <summary>Whether readers can sign in. Those who are billed must be able to, whatever the settings say.</summary>
    public async Task<bool> HasAccountsAsync(SiteOptions site) =>
        site.HasAccounts() || await FindByLabelAsync(MemberLabels.Billed) is not null;

    /// <summary>
    /// The accounts that name an address, the oldest first. Only a restore can make it more than one.
    /// </summary>
    public async Task<List<Member>> ListByReaderAsync(string readerId) =>
        [.. (await members.ListAsync(new(Member.ByReaderId.Is(readerId)), default)).OrderBy(member => member.Joined)];

    /// <summary>The accounts that have moved away from an address, erased ones included.</summary>
    public async Task<IReadOnlyList<Member>> ListByFormerAddressAsync(string readerId) =>
        await members.ListAsync(new(Member.ByLabel.Has(MemberLabels.ForFormerAddress(readerId))), default);

    public async Task<Reader?> FindReaderAsync(Member? member) =>
        member?.ReaderId is { } id && await readers.FindAsync(id, default) is { Email: not null } found ? found : null;

    /// <summary>The e-mail addresses of some accounts, by their ids. Erased ones are left out.</summary>
    public async Task<Dictionary<string, string?>> FindAddressesAsync(IEnumerable<string> ids)
    {
        var found = (await members.FindAllAsync(ids, default)).Values.Where(one => one.ReaderId is not null).ToList();
        var owners = await readers.FindAllAsync(found.Select(member => member.ReaderId!), default);
        return found.ToDictionary(member => member.Id, member => owners.GetValueOrDefault(member.ReaderId!)?.Email);
    }

    public IAsyncEnumerable<Member> ScanAsync(CancellationToken cancellation) =>
        members.ScanPagesAsync(cancellation).Where(member => member.ReaderId is not null);

    public IReadOnlyList<string> ListLevels(Member? member) =>
        member is null ? [] : AccessLevels.ForTiers(member.ListTiers(time.Now()));

    public MemberReport Report(Member member, Reader reader) =>
        new(
            member.Id,
            reader.Email!,
            member.Joined,
            member.ListGrants(time.Now()),
            member.Subscriptions,
            member.CustomerId
        )
        {
            StripeCustomers = member.ListCustomers(),
            TermsConsents = member.TermsConsents,
            Cancellations = member.Cancellations,
        };

    public async Task<MemberReport?> ReportAsync(Member? member) =>
        await FindReaderAsync(member) is { } reader ? Report(member!, reader) : null;

    /// <summary>The account of an address, which is created if there is none.</summary>
    public async Task<Member> EnsureAsync(string email, string language)
    {
        var (readerId, now) = (Reader.DeriveId(email), time.Now());
        string? stale = null;
        while (true)
        {
            // A restore brings the accounts before their addresses.
            var restored = (await ListByReaderAsync(readerId)).FirstOrDefault();
            var reader = await readers.UpsertAsync(
                readerId,
                known =>
                    known?.MemberId is not null && known.MemberId != stale
                        ? known
                        : Reader.Revive(known, email, language, now) with
                        {
                            MemberId = restored?.Id ?? RandomNumberGenerator.GetHexString(24, lowercase: true),
                            Changed = now,
                        },
                default
            );
            var fresh = new Member
            {
                Id = reader!.MemberId!,
                ReaderId = readerId,
                Joined = now,
                Changed = now,
            };
            var member = await members.UpsertAsync(fresh.Id, known => known ?? fresh, default);
            if (member!.ReaderId == readerId)
                return member;
            stale = member.Id;
        }
    }

    /// <summary>Changes an account. Null if there is none, or it is erased.</summary>
    public async Task<Member?> ChangeAsync(string id, Func<Member, Member> change)
    {
        var stored = await members.ChangeAsync(
            id,
            known =>
                known.ReaderId is not null && change(known) is var next && next != known
                    ? next with
                    {
                        Changed = time.Now(),
                    }
                    : known,
            default
        );
        return stored?.ReaderId is null ? null : stored;
    }

    /// <summary>Gives an account the records of another that is merged into it.</summary>
    public Task TransferRecordsAsync(Member from, Member to) =>
        personalData.TransferAsync(
            new(PersonKind.Reader, "", from.Id),
            new(PersonKind.Reader, to.ReaderId!, to.Id),
            time.Now()
        );

    /// <summary>
    /// Moves an account and its newsletters to a confirmed address. False if that has another account.
    /// </summary>
    public async Task<bool> MoveAsync(Member member, Reader from, string email)
    {
        var (id, now) = (Reader.DeriveId(email), time.Now());
        if (id == from.Id)
            return true;
        var target = await readers.UpsertAsync(id, known => known?.MemberId is null ? Join(known) : known, default);
        if (target!.MemberId != member.Id)
            return false;
        await ChangeAsync(member.Id, known =>
            known with
            {
                ReaderId = id,
                FormerReaderIds = [.. known.FormerReaderIds.Union([from.Id]).Except([id])],
                HasNewAddress = known.CustomerId is not null,
            }
        );
        // Not recorded, or a restore would repeat it on a backup in which the account still has that address.
        var former = new DataSubject(PersonKind.Reader, from.Id, AccountId: "");
        await personalData.TransferAsync(
            former with
            {
                AccountId = member.Id,
            },
            new(PersonKind.Reader, id, member.Id),
            now
        );
        await personalData.TryEraseAsync(new(former, time.Now(), IsRepeated: false), default);
        return true;

        Reader Join(Reader? known) =>
            Reader.Revive(known, email, from.Language, now).Inherit(from, now) with
            {
                MemberId = member.Id,
            };
    }
}
