using System.Reflection;
using Xunit;
using Xunit.Sdk;
using Xunit.v3;

[assembly: TestFramework(typeof(Broadsheet.Tests.EndToEnd.Shapes.LongExceptFramework))]

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>
/// Turns <see cref="LongExceptAttribute"/> into traits. An attribute alone cannot give one to an inherited method.
/// </summary>
public sealed class LongExceptFramework : XunitTestFramework
{
    /// <inheritdoc />
    protected override ITestFrameworkDiscoverer CreateDiscoverer(Assembly assembly) => new Discoverer(assembly);

    private sealed class Discoverer(Assembly assembly)
        : XunitTestFrameworkDiscoverer(new XunitTestAssembly(assembly, configFilePath: null, uniqueID: null))
    {
        protected override ValueTask<bool> FindTestsForMethod(
            IXunitTestMethod testMethod,
            ITestFrameworkDiscoveryOptions discoveryOptions,
            Func<ITestCase, ValueTask<bool>> discoveryCallback
        )
        {
            var exceptions = testMethod.TestClass.Class.GetCustomAttribute<LongExceptAttribute>();
            var isLong = exceptions is not null && !exceptions.Methods.Contains(testMethod.MethodName);
            return base.FindTestsForMethod(testMethod, discoveryOptions, test =>
            {
                // The second value tells tests/runner/shards.sh that the test takes only seconds.
                if (isLong)
                    ((XunitTestCase)test).Traits["duration"] = ["long", "repetition"];
                return discoveryCallback(test);
            });
        }
    }
}
