using Broadsheet.Audience.Readers;
using Broadsheet.Contracts;
using Broadsheet.Hosting.People;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Members;

/// <summary>A mailed code and link that prove an address. Either can be used once.</summary>
/// <param name="Id">Names it in the form and the link. It proves nothing.</param>
/// <param name="Email">The address in lower case.</param>
/// <param name="CodeHash">Hash of the code; empty if none was mailed.</param>
/// <param name="LinkHash">Hash of the link's secret together with the cookie of the browser that asked.</param>
/// <param name="MemberId">The account that moves to the address; null for a sign-in.</param>
/// <param name="Expires">Time at which it ends.</param>
internal sealed record SignInRequest(
    string Id,
    string Email,
    string CodeHash,
    string LinkHash,
    string? MemberId,
    DateTimeOffset Expires
) : ExtensibleRecord, IDocument
{
    public static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(30);

    public static readonly DocumentField<SignInRequest, DateTimeOffset> ByExpires = new(request => request.Expires);

    public static readonly DocumentField<SignInRequest, string?> BySeriesKey = new(request => request.SeriesKey);

    public static readonly DocumentSchema<SignInRequest> Schema = new("codes", [ByExpires])
    {
        Holds = HeldData.Person,
        People =
        [
            new(
                PersonKind.Reader,
                _ => new() { IsScan = true },
                request => request.Expires - Lifetime,
                request => new { request.Email, request.Expires }
            )
            {
                Matches = (request, person) =>
                    request.MemberId == person.AccountId || Reader.DeriveId(request.Email) == person.Id,
            },
        ],
        IsBackedUp = false,
    };

    /// <summary>The wrong codes so far.</summary>
    public int Tries { get; init; }

    public bool IsUsed { get; init; }

    /// <summary>The same for all requests of one browser for one address and purpose.</summary>
    public string? SeriesKey { get; init; }
}
