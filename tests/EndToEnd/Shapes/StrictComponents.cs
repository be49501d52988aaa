using System.Runtime.CompilerServices;

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>Makes unknown names in components errors, in this process and in the servers that it starts.</summary>
internal static class StrictComponents
{
    [ModuleInitializer]
    public static void Enable() => Environment.SetEnvironmentVariable("BROADSHEET_TEST_STRICT_NAMES", "1");
}
