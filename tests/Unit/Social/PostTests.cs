using Broadsheet.Contracts;
using Broadsheet.Site.Social;
using Broadsheet.Tests.Unit.Social.Fakes;
using Xunit;

namespace Broadsheet.Tests.Unit.Social;

/// <summary>A site with an account on each network, and an article that is yet to be stored.</summary>
public abstract class PostTests : IAsyncLifetime
{
    private protected readonly SocialRig rig = new();
    private protected Article article = null!;

    private protected FakeNetwork[] Networks => rig.World.Networks;

    private protected FakeNetwork Telegram => Networks[0];

    private protected FakeNetwork Mastodon => Networks[1];

    private protected FakeNetwork Bluesky => Networks[2];

    public async ValueTask InitializeAsync()
    {
        await rig.StartAsync();
        article = rig.CreateArticle();
    }

    public ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        return rig.DisposeAsync();
    }

    private protected FakePost Find(FakeNetwork network) => Assert.Single(network.List(article.Id));

    private protected Task<SocialState[]> ListStatesAsync() =>
        Task.WhenAll(Networks.Select(async network => (await rig.ReadAsync(article.Id, network)).State));
}
