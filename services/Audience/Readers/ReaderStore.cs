using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Mail;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Readers;

/// <summary>Finds and suppresses readers.</summary>
internal sealed class ReaderStore(DocumentCollection<Reader> readers, TimeProvider time)
{
    private static readonly DocumentCondition<Reader> HasAddress = Reader.ByEmail.IsNot(null);

    public async Task<Reader?> FindByTokenAsync(string? token, CancellationToken cancellation) =>
        token is { Length: > 0 }
        && await readers.ListAsync(new(Reader.ByToken.Is(token)), cancellation) is [{ Email: not null } found]
            ? found
            : null;

    /// <summary>The reader who has moved away from the address that a link was sent to.</summary>
    public async Task<Reader?> FindByFormerTokenAsync(string? token)
    {
        if (string.IsNullOrEmpty(token))
            return null;
        var found = await readers.ListAsync(new(Reader.ByFormer.Has(token)), default);
        return found
            .Where(reader => reader.Former.Any(address => address.Token == token))
            .MaxBy(reader => reader.Moved);
    }

    /// <summary>The reader who has moved away from an address that nobody has taken since.</summary>
    public async Task<Reader?> FindSuccessorAsync(Reader? former) =>
        former?.IsErased == true
            ? (await readers.ListAsync(new(Reader.ByFormer.Has(former.Id)), default)).MaxBy(reader => reader.Moved)
            : null;

    /// <summary>The reader with exactly an address; null if there is none.</summary>
    public async Task<Reader?> FindByAddressAsync(string text, CancellationToken cancellation)
    {
        if (EmailAddress.Parse(text) is not { } email)
            return null;
        var found = await readers.FindAsync(Reader.DeriveId(email), cancellation);
        return found?.Email is null ? null : found;
    }

    /// <summary>The reader with an address, or else the newest whose address contains the text.</summary>
    public async Task<IReadOnlyList<Reader>> SearchAsync(string text, CancellationToken cancellation) =>
        await FindByAddressAsync(text, cancellation) is { } exact
            ? [exact]
            : await readers.ListAsync(
                new(HasAddress, Reader.ByEmail.Contains(text.Trim().ToLowerInvariant()))
                {
                    OrderBy = Reader.ByJoined,
                    IsDescending = true,
                    Limit = AudienceClient.PageSize,
                    IsScan = true,
                },
                cancellation
            );

    /// <summary>The next readers by id.</summary>
    public Task<IReadOnlyList<Reader>> ListAsync(string after, int limit, CancellationToken cancellation) =>
        readers.ListAsync(new(Reader.ById.GreaterThan(after)) { Limit = limit }, cancellation);

    /// <summary>Ends all mail to an address. Null gives it its newsletters back.</summary>
    public Task<Reader?> SuppressAsync(string id, Suppression? reason, CancellationToken cancellation)
    {
        var now = time.Now();
        return readers.ChangeAsync(
            id,
            reader => reason is null ? reader.Allow(now) : reader.Suppress(reason.Value, now),
            cancellation
        );
    }
}
