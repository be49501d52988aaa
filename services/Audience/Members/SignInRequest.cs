using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Members;

/// <summary>A mailed code and link that prove an address. Either can be used once.</summary>
/// <param name="Id">Names it in the form and the link. It proves nothing.</param>
/// <param name="Email">The address in lower case.</param>
/// <param name="CodeHash">Hash of the code.</param>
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
    public static readonly DocumentField<SignInRequest, string> ByEmail = new(request => request.Email);
    public static readonly DocumentField<SignInRequest, DateTimeOffset> ByExpires = new(request => request.Expires);
    public static readonly DocumentField<SignInRequest, string?> ByMemberId = new(request => request.MemberId);

    public static readonly DocumentSchema<SignInRequest> Schema = new("codes", [ByExpires])
    {
        Holds = HeldData.Person,
        IsBackedUp = false,
    };

    /// <summary>The wrong codes so far.</summary>
    public int Tries { get; init; }

    public bool IsUsed { get; init; }
}
