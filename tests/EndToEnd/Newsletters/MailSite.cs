using Broadsheet.Tests.EndToEnd.Mail;
using Broadsheet.Tests.EndToEnd.Shapes;

namespace Broadsheet.Tests.EndToEnd.Newsletters;

/// <summary>All-in-one with a relay whose replies a test chooses.</summary>
public sealed class MailSite : OneProcessSite
{
    public const string WebhookSecret = "the secret of a test";

    public MailSite()
    {
        Settings["ConnectionStrings__Smtp"] = Relay.Connection;
        Settings["Audience__AllowedNetworks__0"] = "127.0.0.1/32";
        Settings["Audience__WebhookPassword"] = WebhookSecret;
        Settings["Audience__MailgunSigningKey"] = WebhookSecret;
    }

    public ScriptedRelay Relay { get; } = new();

    /// <inheritdoc />
    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        Relay.Dispose();
    }
}
