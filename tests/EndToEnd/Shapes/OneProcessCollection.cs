using Xunit;

[assembly: TestCollectionOrderer(typeof(Broadsheet.Tests.EndToEnd.Shapes.FaultsFirstOrderer))]

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>Tests that share one real all-in-one process. They may kill it and start it again.</summary>
[CollectionDefinition("one process")]
public sealed class OneProcessCollection : ICollectionFixture<AllInOneProcess>;
