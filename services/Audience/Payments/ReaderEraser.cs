using Broadsheet.Audience.Members;
using Broadsheet.Audience.Readers;
using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Payments;

/// <summary>Erases a reader with the account. Payments end first, since nobody could cancel them afterwards.</summary>
internal sealed class ReaderEraser(
    DocumentCollection<Reader> readers,
    DocumentCollection<SignInRequest> signIns,
    ReaderStore addresses,
    MemberStore members,
    ReaderSessions sessions,
    Billing billing
)
{
    /// <summary>Returns null, or the reason why the reader is not erased.</summary>
    public async Task<Problem?> EraseAsync(string readerId)
    {
        if (await readers.FindAsync(readerId, default) is not { } reader)
            return new("There is no such reader.", StatusCodes.Status404NotFound);
        if (await members.FindAsync(reader) is { } member)
        {
            if (await billing.CloseAsync(member) is { } problem)
                return problem;
            await sessions.Store.EndAllAsync(member.Id);
            await signIns.RemoveAsync(
                new DocumentQuery<SignInRequest>(SignInRequest.ByMemberId.Is(member.Id)) { IsScan = true },
                default
            );
        }
        await signIns.RemoveAsync(
            new DocumentQuery<SignInRequest>(SignInRequest.ByEmail.Is(reader.Email ?? "")) { IsScan = true },
            default
        );
        await addresses.EraseAsync(readerId);
        return null;
    }
}
