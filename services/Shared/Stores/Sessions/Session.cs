using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Stores.Sessions;

/// <summary>A person's sign-in in one browser.</summary>
/// <param name="Id">Hash of the cookie.</param>
/// <param name="PersonId">Id of the person.</param>
/// <param name="SecurityStamp">The person's at that time.</param>
/// <param name="Started">Time of the sign-in.</param>
/// <param name="LastSeen">Time of the last request, to within some minutes.</param>
/// <param name="UserAgent">The beginning of the browser's header.</param>
/// <param name="Address">The client's IP address at the sign-in.</param>
public sealed record Session(
    string Id,
    string PersonId,
    string? SecurityStamp,
    DateTimeOffset Started,
    DateTimeOffset LastSeen,
    string UserAgent,
    string? Address
) : ExtensibleRecord, IDocument
{
    public static readonly DocumentField<Session, DateTimeOffset> ByLastSeen = new(session => session.LastSeen);
    public static readonly DocumentField<Session, string> ByPersonId = new(session => session.PersonId);

    /// <summary>Each service has a collection of its own, so a session of one opens nothing in another.</summary>
    public static readonly DocumentSchema<Session> Schema = new("sessions", [ByPersonId], [ByLastSeen])
    {
        Holds = HeldData.Person,
        People =
        [
            new(
                Kind: null,
                person => new(ByPersonId.Is(person.AccountId)),
                session => session.Started,
                session => new
                {
                    session.Started,
                    session.LastSeen,
                    session.UserAgent,
                    session.Address,
                }
            ),
        ],
        IsBackedUp = false,
    };

    // Each browser also names those that follow it here.
    private static readonly string[] Browsers = ["Edg", "Firefox", "Chrome", "Safari"];
    private static readonly string[] Systems = ["iPhone", "iPad", "Android", "Windows", "Macintosh", "Linux"];

    /// <summary>Browser and system, like <c>Firefox · Linux</c>; empty if both are unknown.</summary>
    public string DescribeDevice() =>
        string.Join(
            " · ",
            new[] { Browsers, Systems }
                .SelectMany(names => names.Where(UserAgent.Contains).Take(1))
                .Select(name => name == "Edg" ? "Edge" : name)
        );
}
