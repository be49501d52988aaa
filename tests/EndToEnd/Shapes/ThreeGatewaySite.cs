using Xunit;

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>A distributed site with three gateways. The last one revalidates its cache after a second.</summary>
public sealed class ThreeGatewaySite : IAsyncLifetime
{
    /// <summary>The site; its address is the first gateway's.</summary>
    public DistributedSite Site { get; } = new SiteWithOwnServers();

    /// <summary>The URL of each gateway.</summary>
    public IReadOnlyList<Uri> Gateways { get; private set; } = [];

    /// <inheritdoc />
    public async ValueTask InitializeAsync()
    {
        await Site.InitializeAsync();
        if (ServerProcess.HasBackingServers)
            Gateways =
            [
                Site.Address,
                .. await Task.WhenAll(
                    Site.StartGatewayAsync(),
                    Site.StartGatewayWithAsync(("Gateway__Life", "00:00:01"))
                ),
            ];
    }

    /// <inheritdoc />
    public ValueTask DisposeAsync() => Site.DisposeAsync();
}
