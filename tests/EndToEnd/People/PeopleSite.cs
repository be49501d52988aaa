using Broadsheet.Tests.EndToEnd.Mail;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.People;

/// <summary>A site without people, with an OpenID Connect provider, a mail relay and an empty home folder.</summary>
public abstract class PeopleSite : IAsyncLifetime
{
    private int clients;

    public abstract TestSite Site { get; }

    public OidcProvider Provider { get; } = new();

    public ScriptedRelay Relay { get; } = new();

    public string Home { get; } = TestEnvironment.CreateFolder("home");

    /// <summary>Two URLs of the site. Where it has several Newsroom processes, each leads to another.</summary>
    public IReadOnlyList<Uri> Entrances { get; protected set; } = [];

    /// <summary>A visitor who is not signed in, and whom a proxy reports with an IP address of their own.</summary>
    public NewsroomClient CreateVisitor(int entrance = 0, System.Net.CookieContainer? cookies = null)
    {
        var visitor = new NewsroomClient(Entrances[entrance], cookies);
        visitor.Http.DefaultRequestHeaders.Add("X-Forwarded-For", $"2001:db8:{Interlocked.Increment(ref clients)}::1");
        return visitor;
    }

    /// <summary>Runs a <c>people</c> command as the operator of this kind of site does.</summary>
    public abstract Task<(int ExitCode, string Output)> RunAsync(params string[] arguments);

    /// <inheritdoc />
    public abstract ValueTask InitializeAsync();

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        await Site.DisposeAsync();
        await Provider.DisposeAsync();
        Relay.Dispose();
        GC.SuppressFinalize(this);
    }

    protected Task ConfigureAsync(Dictionary<string, string> settings)
    {
        (settings["HOME"], settings["Site__Name"]) = (Home, "The Harbour Post");
        settings["ConnectionStrings__Smtp"] = Relay.Connection;
        return Provider.StartAsync(settings);
    }
}
