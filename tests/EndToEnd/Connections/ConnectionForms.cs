using Broadsheet.Tests.EndToEnd.Mail;
using Broadsheet.Tests.EndToEnd.Shapes;

namespace Broadsheet.Tests.EndToEnd.Connections;

/// <summary>Sends the forms for the relay and for Stripe, and returns the page that follows.</summary>
internal static class ConnectionForms
{
    public const string Password = "plantedRelayPassword";

    public static async Task<string> ConnectAsync(
        this NewsroomClient owner,
        ScriptedRelay relay,
        string password = Password,
        string current = NewsroomClient.Password,
        string security = "none",
        params (string Name, string Value)[] more
    )
    {
        var reply = await owner.SendFormAsync(
            "/newsroom/mail/relay",
            [
                ("host", "127.0.0.1"),
                ("port", $"{relay.Port}"),
                ("security", security),
                ("user", "paper"),
                ("password", password),
                ("from", "news@paper.example"),
                ("current", current),
                .. more,
            ]
        );
        return reply.Page;
    }

    public static async Task<string> ChangeStripeAsync(this NewsroomClient owner, string field, string value) =>
        (await owner.SendFormAsync("/newsroom/payments", (field, value), ("current", NewsroomClient.Password))).Page;
}
