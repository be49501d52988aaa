using Broadsheet.Hosting.Metrics;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.People.Sessions;
using Broadsheet.Stores.Documents;
using Broadsheet.Stores.Sessions;

namespace Broadsheet.Newsroom.People.SignIn;

/// <summary>Ends a sign-in by any method: with a session or without, in the audit log and in the metrics.</summary>
internal sealed class SignInOutcomes(
    DocumentCollection<Person> people,
    SessionManager sessions,
    AuditLog audit,
    HttpContext context
)
{
    private const string DeviceCookie = "newsroom-device";
    private const int MaxDevices = 10;

    private static readonly Actor Stranger = new("", "", Permissions.None, null);

    private string? ClientAddress => context.Connection.RemoteIpAddress?.ToString();

    public static void Count(string method, string result) =>
        SiteMetrics.SignIns.Add(1, new("method", method), new("result", result));

    /// <summary>The hash of this browser's device cookie, if the person has signed in with it before.</summary>
    public string? FindDevice(Person? person) =>
        context.Request.Cookies[DeviceCookie] is { } device
            ? person?.DeviceHashes.FirstOrDefault(Tokens.Hash(device).Equals)
            : null;

    public async Task AcceptAsync(Person person, string method)
    {
        await StartSessionAsync(person);
        await audit.RecordAsync(person.ToActor(), "signIn." + method, ClientAddress);
        Count(method, "accepted");
    }

    /// <summary>Records a failure. An unknown address is not recorded, because it may be a mistyped password.</summary>
    public async Task RejectAsync(Person? person, string method)
    {
        await audit.RecordAsync(person?.ToActor() ?? Stranger, $"signIn.{method}Rejected", ClientAddress);
        Count(method, "rejected");
    }

    /// <summary>Starts a session, and remembers the browser as one of the person's.</summary>
    public async Task StartSessionAsync(Person person)
    {
        // People who share a browser share its cookie.
        var device = context.Request.Cookies[DeviceCookie] ?? Tokens.Create();
        await people.EditAsync(person.Id, known =>
            known with
            {
                DeviceHashes = [.. known.DeviceHashes.Prepend(Tokens.Hash(device)).Distinct().Take(MaxDevices)],
            }
        );
        var options = SessionManager.CreateCookieOptions(context, TimeSpan.FromDays(365));
        context.Response.Cookies.Append(DeviceCookie, device, options);
        await sessions.StartAsync(person);
    }
}
