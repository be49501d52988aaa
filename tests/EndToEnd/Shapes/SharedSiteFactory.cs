using System.Collections.Concurrent;
using Xunit;
using Xunit.v3;

// Sites spend much of their time waiting for the disk and for pauses of their jobs, so four keep two cores busy.
[assembly: CollectionBehavior(typeof(Broadsheet.Tests.EndToEnd.Shapes.SharedSiteFactory))]
[assembly: Parallelization(MaxThreads = 4)]

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>
/// Gives a test class a shared site of the type that its constructor takes. The classes of one site run one after
/// another. A class that declares the type as its <see cref="IClassFixture{TFixture}"/> gets a site of its own.
/// </summary>
public sealed class SharedSiteFactory(IXunitTestAssembly assembly) : TestCollectionFactoryBase(assembly)
{
    // Most classes take a plain site. On a single one they could not run in parallel.
    private const int PlainSites = 4;

    private readonly ConcurrentDictionary<string, IXunitTestCollection> collections = new();

    /// <inheritdoc />
    public override string DisplayName => "collection-per-site";

    /// <inheritdoc />
    protected override IXunitTestCollection GetDefaultTestCollection(Type testClass)
    {
        var site = testClass
            .GetConstructors()
            .SelectMany(constructor => constructor.GetParameters())
            .Select(parameter => parameter.ParameterType)
            .FirstOrDefault(type => type.IsAssignableTo(typeof(TestSite)));
        if (site is null || testClass.IsAssignableTo(typeof(IClassFixture<>).MakeGenericType(site)))
            return GetCollection(testClass.FullName!, definition: null);

        // The name decides, so that a class has the same neighbours on every machine.
        var count = site == typeof(OneProcessSite) ? PlainSites : 1;
        var number = testClass.Name.Sum(letter => letter) % count + 1;
        return GetCollection($"{site.Name} {number}", typeof(SiteCollection<>).MakeGenericType(site));
    }

    private IXunitTestCollection GetCollection(string name, Type? definition) =>
        collections.GetOrAdd(name, new XunitTestCollection(TestAssembly, definition, false, name));

    private sealed class SiteCollection<TSite> : ICollectionFixture<TSite>
        where TSite : class;
}
