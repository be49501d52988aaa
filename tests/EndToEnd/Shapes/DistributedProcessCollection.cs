using Xunit;

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>Tests that share one distributed site of real processes. They may kill its services.</summary>
[CollectionDefinition("distributed processes")]
public sealed class DistributedProcessCollection : ICollectionFixture<TracedSite>;
