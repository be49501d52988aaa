using Broadsheet.Tests.EndToEnd.Comments;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Hosted;
using Broadsheet.Tests.EndToEnd.Mail;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Social;
using Broadsheet.Tests.Unit.Social.Fakes;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Http.Resilience;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Outages;

/// <summary>All-in-one in which a test fails the calls between services.</summary>
public sealed class FaultySite : OneProcessSite
{
    private FakeStripe? stripe;
    private TestAccount? mastodon;
    private LocalWebServer? feeds;
    private NewsroomClient? owner;

    public FaultySite() => Faults = new(() => Address.Port);

    public CallFaults Faults { get; }

    public ScriptedRelay Relay { get; } = new();

    /// <summary>The placeholders of <c>writes.txt</c> that are the same in every run.</summary>
    public Dictionary<string, string> Constants { get; } = [];

    /// <summary>An administrator. The first call also switches on the features that the writes need.</summary>
    public async Task<NewsroomClient> GetOwnerAsync()
    {
        if (owner is not null)
            return owner;
        await MemberSite.AddOffersAsync(this);
        await TestThread.ConfigureAsync(this);
        var settings = new
        {
            accounts = true,
            editions = new[] { new { language = "fr", name = "Le Courrier" } },
            newsletters = new[] { new { id = "letter", name = "Harbour Letter" } },
        };
        Assert.Equal(200, (await ApiCall.SendAsync(this, "PATCH /api/site/settings", settings)).Status);
        mastodon = await TestAccount.StartAsync(this, "Mastodon", "Chosen");
        feeds = await LocalWebServer.StartAsync(context =>
            context.Response.WriteAsync("<rss version=\"2.0\"><channel><title>Mill</title></channel></rss>")
        );
        Constants["account"] = mastodon.Id!;
        Constants["mastodonToken"] = FakeNetwork.Token;
        Constants["feeds"] = $"http://127.0.0.1:{feeds.Port}";
        using var commenter = await TestMember.CreateAsync(this, Relay);
        await (await TestThread.PublishAsync(this)).WriteAsync(commenter, "Well said.");
        Constants["commenter"] = (await commenter.ReadAsync())["id"]!;
        owner = await NewsroomClient.CreateAsync(this, "administrator");
        return owner;
    }

    /// <inheritdoc />
    public override async ValueTask DisposeAsync()
    {
        owner?.Dispose();
        if (mastodon is not null)
            await mastodon.DisposeAsync();
        await base.DisposeAsync();
        Relay.Dispose();
        if (feeds is not null)
            await feeds.DisposeAsync();
        if (stripe is not null)
            await stripe.DisposeAsync();
    }

    /// <inheritdoc />
    protected override async Task StartAsync()
    {
        stripe = await FakeStripe.StartAsync(this);
        stripe.Configure(Settings);
        Settings["ConnectionStrings__Smtp"] = Relay.Connection;
        await base.StartAsync();
    }

    /// <inheritdoc />
    protected override TestServer CreateServer(Dictionary<string, string> settings, string[] arguments) =>
        new HostedProgram("AllInOne", Address.Port, Folder, settings, Activity!, arguments)
        {
            ConfigureServices = AddFaults,
        };

    private void AddFaults(IServiceCollection services)
    {
        services.AddSingleton<IStartupFilter>(Faults);
        // A client's own retry would hide a fault, and an open circuit would carry it into the next test.
        services.PostConfigureAll<HttpStandardResilienceOptions>(options =>
        {
            options.Retry.ShouldHandle = _ => ValueTask.FromResult(false);
            options.CircuitBreaker.ShouldHandle = _ => ValueTask.FromResult(false);
        });
    }
}
