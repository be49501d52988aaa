using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Social.Fakes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Social;

/// <summary>A fake network on loopback, with the site's account on it.</summary>
public sealed class TestAccount(TestSite site, FakeNetwork network, LocalWebServer server) : IAsyncDisposable
{
    public FakeNetwork Network => network;

    public string Server => $"http://127.0.0.1:{server.Port}";

    public string? Id { get; private set; }

    /// <summary>Starts the network, and connects the account unless the mode is null.</summary>
    public static async Task<TestAccount> StartAsync(TestSite site, string name, string? mode = "All")
    {
        FakeNetwork network = name switch
        {
            "Telegram" => new FakeTelegram(() => site.Now),
            "Mastodon" => new FakeMastodon(() => site.Now),
            _ => new FakeBluesky(() => site.Now),
        };
        var account = new TestAccount(site, network, await LocalWebServer.StartAsync(network.HandleAsync));
        if (mode is null)
            return account;
        var reply = await ApiCall.SendAsync(
            site,
            "POST /api/social/accounts",
            new
            {
                network = name,
                account.Server,
                name = "paper",
                token = FakeNetwork.Token,
                mode,
            }
        );
        Assert.True(reply.Status == 200, reply.Text);
        account.Id = reply["id"];
        return account;
    }

    /// <summary>Enters the token on a restored site, because backups have none.</summary>
    public async Task<TestAccount> ReconnectAsync(TestSite restored)
    {
        var reply = await ApiCall.SendAsync(
            restored,
            $"PUT /api/social/accounts/{Id}",
            new { token = FakeNetwork.Token }
        );
        Assert.True(reply.Status == 200, reply.Text);
        return new(restored, network, server) { Id = Id };
    }

    public Task<FakePost> WaitForAsync(string articleId, string words = "") =>
        Poll.ForAsync($"a post on {network.Name} with '{words}'", () =>
            Task.FromResult(network.List(articleId).Find(post => post.Text.Contains(words)))
        );

    public Task WaitForRemovalAsync(string articleId) =>
        Poll.UntilAsync($"the removal from {network.Name}", () => Task.FromResult(network.List(articleId) is []));

    public async ValueTask DisposeAsync()
    {
        if (Id is not null)
            await ApiCall.SendAsync(site, $"DELETE /api/social/accounts/{Id}");
        await server.DisposeAsync();
    }
}
