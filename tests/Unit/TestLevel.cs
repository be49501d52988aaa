namespace Broadsheet.Tests.Unit;

/// <summary>The level at which <c>tests/run</c> has started the tests.</summary>
internal static class TestLevel
{
    /// <summary>True at the quick level, where a seeded model test tries only its first sequences.</summary>
    public static bool IsQuick => Environment.GetEnvironmentVariable("BROADSHEET_TEST_LEVEL") == "quick";
}
