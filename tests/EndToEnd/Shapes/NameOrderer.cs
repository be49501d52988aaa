using Xunit;
using Xunit.Sdk;
using Xunit.v3;

[assembly: TestCaseOrderer(typeof(Broadsheet.Tests.EndToEnd.Shapes.NameOrderer))]

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>
/// Runs the tests of a site in the order of their names. The default order depends on the path of the checkout, so a
/// test that disturbs another would do so only in some clones.
/// </summary>
public sealed class NameOrderer : ITestCaseOrderer
{
    /// <inheritdoc />
    public IReadOnlyCollection<TTestCase> OrderTestCases<TTestCase>(IReadOnlyCollection<TTestCase> testCases)
        where TTestCase : notnull, ITestCase =>
        [.. testCases.OrderBy(test => test.TestCaseDisplayName, StringComparer.Ordinal)];
}
