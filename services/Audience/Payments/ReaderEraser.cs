using Broadsheet.Audience.Members;
using Broadsheet.Audience.Readers;
using Broadsheet.Contracts;
using Broadsheet.Hosting.People;
using Broadsheet.Stores.Documents;
using Broadsheet.Stores.People;

namespace Broadsheet.Audience.Payments;

/// <summary>Erases a reader with the account. Payments end first, since nobody could cancel them afterwards.</summary>
internal sealed class ReaderEraser(
    DocumentCollection<Reader> readers,
    MemberStore members,
    Billing billing,
    [FromKeyedServices(AudienceService.Name)] PersonEraser eraser
)
{
    /// <summary>Returns null, or the reason why the reader is not erased.</summary>
    public async Task<Problem?> EraseAsync(string readerId)
    {
        if (await readers.FindAsync(readerId, default) is not { } reader)
            return new("There is no such reader.", StatusCodes.Status404NotFound);

        foreach (var other in await members.ListByReaderAsync(readerId))
            if (other.Id != reader.MemberId && await CloseAsync(other, readerId: "") is { } problem)
                return problem;
        if (await members.FindAsync(reader) is { } member)
            return await CloseAsync(member, readerId);

        // An interrupted erasure may have closed the account. One that is open has moved to another address.
        var hasMoved = await members.FindAsync(reader.MemberId) is not null;
        await eraser.EraseAsync(new(PersonKind.Reader, readerId, hasMoved ? "" : reader.MemberId ?? ""));
        return null;
    }

    /// <summary>Erases an account, and its address unless that leads to another account.</summary>
    public async Task<Problem?> EraseAsync(Member member)
    {
        var reader = await readers.FindAsync(member.ReaderId!, default);
        return reader?.MemberId == member.Id ? await EraseAsync(reader.Id) : await CloseAsync(member, readerId: "");
    }

    private async Task<Problem?> CloseAsync(Member member, string readerId)
    {
        var problem = await billing.CloseAsync(member);
        if (problem is null)
            await eraser.EraseAsync(new(PersonKind.Reader, readerId, member.Id));
        return problem;
    }
}
