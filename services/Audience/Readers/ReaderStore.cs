using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Readers;

/// <summary>Finds, suppresses and erases readers.</summary>
internal sealed class ReaderStore(DocumentCollection<Reader> readers, TimeProvider time)
{
    private static readonly DocumentCondition<Reader> HasAddress = Reader.ByEmail.IsNot(null);

    public async Task<Reader?> FindByTokenAsync(string? token, CancellationToken cancellation) =>
        token is { Length: > 0 }
        && await readers.ListAsync(new(Reader.ByToken.Is(token)), cancellation) is [{ Email: not null } found]
            ? found
            : null;

    /// <summary>The newest readers whose address has a text.</summary>
    public Task<IReadOnlyList<Reader>> SearchAsync(string text, CancellationToken cancellation) =>
        readers.ListAsync(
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

    /// <summary>Ends all mail to an address. Null lets it sign up again.</summary>
    public Task<Reader?> SuppressAsync(string id, Suppression? reason, CancellationToken cancellation)
    {
        var now = time.Now();
        return readers.ChangeAsync(
            id,
            reader =>
                (reader with { Suppression = reason, Changed = now }).Choose(
                    reader.ListNewsletters(),
                    ConsentOrigin.Suppression,
                    now
                ),
            cancellation
        );
    }
}
