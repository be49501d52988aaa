using System.Diagnostics;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Mail;

/// <summary>Runs the scripts of <c>tests/client</c>, whose libraries share no code with the product.</summary>
public static class NodeScript
{
    private static readonly string Folder = Path.Combine(TestEnvironment.Root, "tests", "client");

    /// <summary>The output of a script. Skips the test if Node or the packages are missing.</summary>
    public static async Task<string> RunAsync(string[] arguments, string input = "")
    {
        InstalledProgram.Require("node");
        Assert.SkipUnless(
            Directory.Exists(Path.Combine(Folder, "node_modules")),
            "No npm packages: run npm ci in tests/client."
        );
        using var limit = new CancellationTokenSource(TestSite.DefaultTimeout);
        using var node = Process.Start(
            new ProcessStartInfo("node", arguments)
            {
                WorkingDirectory = Folder,
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
            }
        )!;
        await using var stop = limit.Token.Register(node.Kill);
        await node.StandardInput.WriteAsync(input);
        node.StandardInput.Close();
        return (await node.StandardOutput.ReadToEndAsync(limit.Token)).Trim();
    }
}
