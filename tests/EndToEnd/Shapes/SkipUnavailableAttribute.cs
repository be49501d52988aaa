using System.Reflection;
using Xunit;
using Xunit.v3;

[assembly: Broadsheet.Tests.EndToEnd.Shapes.SkipUnavailable]

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>
/// Skips long tests unless they are asked for, and tests whose shared site is unavailable. A fixture cannot do so
/// itself: xUnit reports its skip as a failure.
/// </summary>
[AttributeUsage(AttributeTargets.Assembly)]
public sealed class SkipUnavailableAttribute : BeforeAfterTestAttribute
{
    /// <inheritdoc />
    public override void Before(MethodInfo methodUnderTest, IXunitTest test)
    {
        Assert.SkipWhen(
            test.Traits.TryGetValue("duration", out var durations)
                && durations.Contains("long")
                && Environment.GetEnvironmentVariable("BROADSHEET_TEST_LONG") != "1",
            "Takes minutes: use tests/run --long, or set BROADSHEET_TEST_LONG=1."
        );
        var fixtures = test.TestCase.TestCollection.CollectionFixtureTypes;
        if (
            fixtures.Any(typeof(DistributedSite).IsAssignableFrom)
            || test.TestCase.TestClass.ClassFixtureTypes.Contains(typeof(ThreeGatewaySite))
        )
            ServerProcess.RequireBackingServers();
        if (fixtures.Contains(typeof(HostedDistributedSite)))
            HostedDistributedSite.RequireServers();
        if (fixtures.Contains(typeof(RunningSite)))
            Assert.SkipUnless(RunningSite.IsGiven, "No running site: set BROADSHEET_TEST_SITE to its URL.");
    }
}
