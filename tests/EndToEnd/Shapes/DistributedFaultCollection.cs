using Xunit;

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>Tests that kill or freeze the broker or the database, and so cannot use the shared ones.</summary>
[CollectionDefinition("distributed with faults")]
public sealed class DistributedFaultCollection : ICollectionFixture<SiteWithOwnServers>;
