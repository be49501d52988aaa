using System.Net;
using System.Net.Sockets;
using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Outside;
using Broadsheet.Mail;
using Broadsheet.Newsroom.Connections;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;
using Broadsheet.Stores.Connections;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Mail.Pages;

/// <summary>Saves the relay for Newsroom and for Audience, so that neither needs the other to send.</summary>
internal sealed class RelayForms(
    Mailer mailer,
    RelayTrial trial,
    HttpContext context,
    IOptions<MailOptions> options,
    [FromKeyedServices(NewsroomService.Name)] ConnectionStore store,
    [FromKeyedServices(MailRegistration.RelayName)] OutsideMonitor monitor,
    ConnectionClient audience,
    ConnectionChanges changes,
    IConfiguration configuration,
    UiText text,
    TimeProvider time
)
{
    private const int MaxLength = 253;
    private const int MaxPassword = 2_000;
    private const string Url = "/newsroom/mail";

    private static readonly TimeSpan LookupLimit = TimeSpan.FromSeconds(5);

    public async Task<IResult> SaveAsync(IFormCollection form)
    {
        var typed = RelayAccount.Read(name => form.GetText(name));
        var isRemoval = form.ContainsKey("remove");
        if (mailer.Relays.IsSetByOperator)
            return Reject(new(text["connection.locked"]));
        if (await changes.ConfirmAsync(form) is { } unconfirmed)
            return Reject(unconfirmed);

        await store.RunAsync(default);
        var password = ChoosePassword(typed, form["password"].ToString());
        if (!isRemoval && (FindFault(typed, password) ?? await CheckHostsAsync(typed)) is { } fault)
            return Reject(fault);

        if (!isRemoval && ConnectionChanges.IsTested(form) && await TryAsync(typed, password) is { } failure)
            return Reject(failure);

        await using var former = mailer.Relay is null ? null : mailer.CreateConnection();
        var next = isRemoval ? SavedConnection.CreateEmpty(MailRegistration.RelayName) : typed.ToConnection(password);
        if (configuration.HasAudience() && await audience.SaveRelayAsync(next) is { } refusal)
            return Reject(refusal);
        await store.SaveAsync(next);
        // The failures of the former relay no longer count.
        if (ConnectionChanges.IsTested(form))
            monitor.ReportSuccess();
        await changes.AnnounceAsync(isRemoval ? "relay.removed" : "relay.saved", mailer.Relay, Url, former);
        return ConnectionChanges.Finish(form, Url, "relaySaved");

        IResult Reject(Problem problem) => PageResults.RenderForm<MailOverviewPage>(new { typed }, problem);
    }

    private Task<Problem?> TryAsync(RelayAccount typed, string password)
    {
        var account = typed with { From = options.Value.From ?? typed.From };
        return trial.RunAsync(account.ToConnection(password), context.Features.Get<Person>()!.Email);
    }

    private Problem? FindFault(RelayAccount typed, string password)
    {
        if (typed.NewsletterHeader != "" && !IsHeader(typed.NewsletterHeader))
            return new Problem(text["relay.badHeader"]).At("newsletterHeader");
        if (typed.NewsletterHost != "" && !IsHost(typed.NewsletterHost))
            return new Problem(text["relay.badHost"]).At("newsletterHost");
        if (!IsHost(typed.Host))
            return new Problem(text["relay.badHost"]).At("host");
        if (typed.Port is < 1 or > IPEndPoint.MaxPort || !RelayAccount.Securities.Contains(typed.Security))
            return new Problem(text["relay.badPort"]).At("port");
        if (EmailAddress.Parse(typed.From) is null)
            return new Problem(text["relay.badSender"]).At("from");
        if (typed.User.Length > MaxLength || password.Length > MaxPassword)
            return new Problem(text["relay.tooLong"]).At("user");
        if (typed.User == "")
            return password == "" ? null : new Problem(text["relay.needsUser"]).At("user");
        return password == "" ? new Problem(text["relay.needsPassword"]).At("password") : null;
    }

    // Only a provider's own headers, so that none of the message's can be set.
    private static bool IsHeader(string line) =>
        line.Length <= MaxLength
        && line.Split(':', 2) is [['X' or 'x', '-', ..] name, [_, ..] value]
        && name.All(sign => char.IsAsciiLetterOrDigit(sign) || sign == '-')
        && value.All(sign => sign is >= ' ' and <= '~');

    private static bool IsHost(string host) =>
        host.Length <= MaxLength && Uri.CheckHostName(host) != UriHostNameType.Unknown;

    private string ChoosePassword(RelayAccount typed, string password)
    {
        if (
            password != ""
            || mailer.Relays.Saved is not { } saved
            || !RelayAccount.Read(saved).SharesPasswordWith(typed)
        )
            return password;
        return saved.Secrets?.GetValueOrDefault(RelayAccount.PasswordKey) ?? "";
    }

    private async Task<Problem?> CheckHostsAsync(RelayAccount typed)
    {
        using var limit = new CancellationTokenSource(LookupLimit, time);
        try
        {
            foreach (var host in new[] { typed.Host, typed.NewsletterHost }.Where(host => host != ""))
            {
                if (await mailer.Relays.ResolveAsync(host, limit.Token) is [])
                    return new Problem(text["relay.privateHost"]).At("host");
            }
            return null;
        }
        catch (Exception exception) when (exception is SocketException or OperationCanceledException)
        {
            return new Problem(text["relay.unknownHost"]).At("host");
        }
    }
}
