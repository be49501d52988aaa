using Xunit;

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>Asks <c>broadsheet doctor</c> about a site with a planted trouble.</summary>
internal static class Doctor
{
    private static readonly IReadOnlyDictionary<string, string> NoVariables = new Dictionary<string, string>();

    /// <summary>
    /// Waits until the doctor says a sentence, and asserts that a remedy follows it and that the exit code is 1.
    /// </summary>
    /// <param name="site">The site.</param>
    /// <param name="problem">A part of the sentence.</param>
    /// <param name="remedy">A part of the line after it.</param>
    /// <param name="environment">Variables of the environment besides the site's address and key.</param>
    /// <param name="arguments">Arguments besides <c>doctor</c>.</param>
    public static async Task AssertSaysAsync(
        TestSite site,
        string problem,
        string remedy,
        IReadOnlyDictionary<string, string>? environment = null,
        params string[] arguments
    )
    {
        var last = "";
        try
        {
            await Poll.UntilAsync(problem, async () =>
            {
                var (exitCode, said) = await CommandLine.RunAsync(
                    site,
                    environment ?? NoVariables,
                    ["doctor", .. arguments]
                );
                last = said;
                var lines = said.Split('\n');
                var index = Array.FindIndex(lines, line => line.Contains(problem, StringComparison.Ordinal));
                return exitCode == 1 && index >= 0 && lines[index + 1].Contains(remedy, StringComparison.Ordinal);
            });
        }
        catch (TimeoutException)
        {
            Assert.Fail($"The doctor does not say “{problem}” with “{remedy}”, but:\n{last}");
        }
        TestContext.Current.TestOutputHelper?.WriteLine(last);
    }
}
