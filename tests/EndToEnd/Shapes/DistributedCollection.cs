using Xunit;

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>Tests that share one distributed site in the test process.</summary>
[CollectionDefinition("distributed")]
public sealed class DistributedCollection : ICollectionFixture<HostedDistributedSite>;
