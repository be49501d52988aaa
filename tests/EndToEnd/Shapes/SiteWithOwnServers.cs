namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>A distributed site with a RabbitMQ and a MongoDB that its tests may kill.</summary>
public sealed class SiteWithOwnServers : DistributedSite
{
    /// <inheritdoc />
    protected override bool HasOwnServers => true;
}
