using System.Reflection;
using Xunit;
using Xunit.v3;

[assembly: Broadsheet.Tests.Browser.RequiresChromium]

namespace Broadsheet.Tests.Browser;

/// <summary>Skips the tests without a browser. A fixture cannot: xUnit reports its skip as a failure.</summary>
[AttributeUsage(AttributeTargets.Assembly)]
public sealed class RequiresChromiumAttribute : BeforeAfterTestAttribute
{
    /// <inheritdoc />
    public override void Before(MethodInfo methodUnderTest, IXunitTest test) =>
        Assert.SkipWhen(
            SharedChromium.Path is null,
            "No Chromium on PATH: install it, or set BROADSHEET_TEST_CHROMIUM to its path."
        );
}
