using System.Collections.Concurrent;
using System.Diagnostics;
using Broadsheet.Tests.Unit.Rules;
using k8s;

namespace Broadsheet.Tests.Unit.Deploy;

/// <summary>
/// The objects of an overlay in <c>deploy/kubernetes</c>, as <c>kubectl apply -k</c> would send them.
/// </summary>
internal static class KustomizeOverlay
{
    private static readonly TimeSpan TimeLimit = TimeSpan.FromMinutes(1);
    private static readonly ConcurrentDictionary<string, Lazy<string>> Rendered = new();

    /// <summary>Renders an overlay with components added to it. Spaces separate their names.</summary>
    public static string Render(string name, string components = "") =>
        Rendered.GetOrAdd($"{name} {components}", _ => new(() => RenderOnce(name, components))).Value;

    /// <summary>Renders an overlay in a copy of the manifests, after the text of some files has changed.</summary>
    public static string RenderEdited(string name, params (string File, Func<string, string> Edit)[] edits) =>
        RenderCopy(name, manifests =>
        {
            foreach (var (file, edit) in edits)
            {
                var path = Path.Combine(manifests, name, file);
                File.WriteAllText(path, edit(File.ReadAllText(path)));
            }
        });

    /// <summary>Renders an overlay in a copy of the manifests, after an action has changed that folder.</summary>
    public static string RenderCopy(string name, Action<string> change) =>
        RenderTemporary(folder =>
        {
            var deploy = Path.GetDirectoryName(Folder)!;
            var files = new[] { Folder, Path.Combine(deploy, "observability") }.SelectMany(source =>
                Directory.EnumerateFiles(source, "*", SearchOption.AllDirectories)
            );
            foreach (var file in files)
            {
                var copy = Path.Combine(folder, Path.GetRelativePath(deploy, file));
                Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
                File.Copy(file, copy);
            }
            change(Path.Combine(folder, "kubernetes"));
            return Path.Combine(folder, "kubernetes", name);
        });

    /// <summary>Parses rendered manifests.</summary>
    public static List<object> Parse(string yaml) => KubernetesYaml.LoadAllFromString(yaml, CustomResources.Types);

    private static string Folder => Path.Combine(ProjectReferenceTests.RepositoryRoot, "deploy", "kubernetes");

    private static string RenderOnce(string name, string components) =>
        components is ""
            ? RenderFolder(Path.Combine(Folder, name))
            : RenderTemporary(folder =>
            {
                var manifests = Path.GetRelativePath(folder, Folder);
                var paths = string.Join(", ", components.Split(' ').Select(component => $"{manifests}/{component}"));
                File.WriteAllText(
                    Path.Combine(folder, "kustomization.yaml"),
                    $"namespace: broadsheet\nresources: [{manifests}/{name}]\ncomponents: [{paths}]\n"
                );
                return folder;
            });

    private static string RenderTemporary(Func<string, string> writeOverlay)
    {
        var folder = Directory.CreateTempSubdirectory("broadsheet-overlay-").FullName;
        try
        {
            return RenderFolder(writeOverlay(folder));
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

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
