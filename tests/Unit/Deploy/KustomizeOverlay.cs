using System.Diagnostics;
using Broadsheet.Tests.Unit.Rules;

namespace Broadsheet.Tests.Unit.Deploy;

/// <summary>
/// The objects of an overlay in <c>deploy/kubernetes</c>, as <c>kubectl apply -k</c> would send them.
/// </summary>
internal static class KustomizeOverlay
{
    private static readonly TimeSpan TimeLimit = TimeSpan.FromMinutes(1);

    /// <summary>Renders an overlay with a component added to it.</summary>
    public static string Render(string name, string component)
    {
        var folder = Directory.CreateTempSubdirectory("broadsheet-overlay-").FullName;
        try
        {
            var manifests = Path.GetRelativePath(folder, Folder);
            File.WriteAllText(
                Path.Combine(folder, "kustomization.yaml"),
                $"namespace: broadsheet\nresources: [{manifests}/{name}]\ncomponents: [{manifests}/{component}]\n"
            );
            return RenderFolder(folder);
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    /// <summary>Renders an overlay.</summary>
    public static string Render(string name) => RenderFolder(Path.Combine(Folder, name));

    private static string Folder => Path.Combine(ProjectReferenceTests.RepositoryRoot, "deploy", "kubernetes");

    // kubectl needs no cluster for this.
    private static string RenderFolder(string folder)
    {
        var installed = Path.Combine(
            Environment.GetEnvironmentVariable("BROADSHEET_TEST_BACKING") ?? "",
            "bin",
            "kubectl"
        );
        var kubectl = File.Exists(installed) ? installed : InstalledProgram.Require("kubectl");
        var start = new ProcessStartInfo(kubectl, ["kustomize", folder])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        using var process = Process.Start(start)
            ?? throw new InvalidOperationException($"{kubectl} did not start; tests/run gets it.");
        var errors = process.StandardError.ReadToEndAsync();
        var text = process.StandardOutput.ReadToEnd();
        if (!process.WaitForExit(TimeLimit) || process.ExitCode != 0)
            throw new InvalidOperationException($"kubectl kustomize {folder}: {errors.Result}");
        return text;
    }
}
