using System.Diagnostics;
using Broadsheet.Commands;
using Broadsheet.Tests.EndToEnd.Hosted;

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>Runs <c>broadsheet</c> against a site, as an operator does.</summary>
public static class CommandLine
{
    /// <summary>Runs a command with the site's address and key. Returns the exit code and all output.</summary>
    public static Task<(int ExitCode, string Output)> RunAsync(TestSite site, params string[] arguments) =>
        // These two commands use the working folder and the standard output as a stream, which are the process's.
        site.IsHosted && arguments[0] is not ("import" or "export")
            ? RunHostedAsync(site, arguments)
            : RunAsync(site, new Dictionary<string, string>(), arguments);

    /// <summary>Runs a command as a process, with further environment variables.</summary>
    public static async Task<(int ExitCode, string Output)> RunAsync(
        TestSite site,
        IReadOnlyDictionary<string, string> environment,
        params string[] arguments
    )
    {
        var start = new ProcessStartInfo("dotnet", [TestEnvironment.GetProgramPath("deploy/Tool"), .. arguments])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { ["BROADSHEET_SITE"] = site.Address.ToString(), ["BROADSHEET_KEY"] = site.Key },
        };
        foreach (var (name, value) in environment)
            start.Environment[name] = value;
        using var process = Process.Start(start)!;
        var error = process.StandardError.ReadToEndAsync();
        var output = await process.StandardOutput.ReadToEndAsync();
        await process.WaitForExitAsync();
        return (process.ExitCode, output + await error);
    }

    private static async Task<(int ExitCode, string Output)> RunHostedAsync(TestSite site, string[] arguments)
    {
        using var output = new StringWriter();
        ConsoleRouter.RouteTo(output);
        string[] target = arguments.Contains("--to") ? [] : ["--to", site.Address.ToString()];
        return (await ToolCommands.RunAsync([.. arguments, .. target, "--key", site.Key]), output.ToString());
    }
}
