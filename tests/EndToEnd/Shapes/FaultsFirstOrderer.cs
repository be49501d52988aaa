using Xunit.Sdk;
using Xunit.v3;

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>
/// Runs the collections of shared sites first, with the tests that kill servers at the front. Each runs its classes one
/// after another, so at the end it would run alone.
/// </summary>
public sealed class FaultsFirstOrderer : ITestCollectionOrderer
{
    /// <inheritdoc />
    public IReadOnlyCollection<TTestCollection> OrderTestCollections<TTestCollection>(
        IReadOnlyCollection<TTestCollection> testCollections
    )
        where TTestCollection : ITestCollection =>
        [
            .. testCollections
                .OrderByDescending(collection => collection.TestCollectionDisplayName == "distributed with faults")
                .ThenByDescending(collection => collection.TestCollectionClassName is not null)
                .ThenBy(collection => collection.TestCollectionDisplayName, StringComparer.Ordinal),
        ];
}
