using System.CommandLine;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Themes;

namespace Broadsheet.Commands;

/// <summary><c>broadsheet theme</c>: starts, checks and uploads a theme.</summary>
internal static class ThemeCommand
{
    /// <param name="check">Rendering's checker; null in a program without Rendering.</param>
    public static Command Create(Func<ThemePackage, ThemeReport>? check) =>
        new("theme", "Make, check and upload a design of your own")
        {
            CreateNew(),
            CreateCopy(),
            CreateCheck(check),
            CreatePush(),
        };

    private static Argument<string> CreateSource() =>
        new("FOLDER") { Description = "The theme's folder or zip file", DefaultValueFactory = _ => "." };

    private static Command CreateNew()
    {
        var folder = new Argument<string>("FOLDER") { Description = "A new or empty folder" };
        var from = new Option<string>("--from") { Description = "Begin with all files of a shipped theme" };
        from.AcceptOnlyFromAmong([.. ShippedThemes.Ids]);
        return new Command("new", "Write a small theme to start from") { folder, from }.WithLocalAction(parsed =>
        {
            var path = parsed.GetRequiredValue(folder);
            if (
                path is ""
                || (
                    Directory.Exists(path)
                    && Directory.EnumerateFileSystemEntries(path).Any(entry => Path.GetFileName(entry)[0] != '.')
                )
            )
                throw new CommandException($"“{path}” is not a new or empty folder. Name another.");
            var source = ShippedThemes.Find(parsed.GetValue(from) ?? "") ?? ShippedThemes.Starter;
            var files = source
                .Files.Where(file => Path.GetFileNameWithoutExtension(file.Key) != "screenshot")
                .ToDictionary();
            var manifest = JsonNode.Parse(files[ThemeManifest.FileName])!;
            manifest["name"] = new DirectoryInfo(path).Name;
            files[ThemeManifest.FileName] = Encoding.UTF8.GetBytes(
                manifest.ToJsonString(new(JsonDefaults.Options) { WriteIndented = true }) + "\n"
            );
            var written = files.Select(file => Write(path, file.Key, file.Value)).ToList();
            PrintFiles(parsed, written, "Wrote ");
            if (!parsed.GetValue(GlobalOptions.Json))
                Console.WriteLine($"See it with: broadsheet serve --samples --theme \"{path}\"");
            return 0;
        });
    }

    private static Command CreateCopy()
    {
        var file = new Argument<string?>("FILE")
        {
            Description = "Such as partials/card.liquid, or card. Leave it out to list them",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var folder = new Argument<string>("FOLDER")
        {
            Description = "The theme's folder",
            DefaultValueFactory = _ => ".",
        };
        return new Command("copy", "Add a built-in template to your theme, to change it")
        {
            file,
            folder,
        }.WithLocalAction(parsed =>
        {
            var paths = ShippedThemes.BuiltIn.Files.Keys.Where(ThemePaths.IsTemplate).ToList();
            if (parsed.GetValue(file) is not { } name)
            {
                PrintFiles(parsed, paths, "");
                return 0;
            }
            var stem = Path.GetFileNameWithoutExtension(name);
            string[] stems = [stem, ThemePaths.ReservedPrefix + stem];
            var path = paths.Find(known => stems.Contains(Path.GetFileNameWithoutExtension(known)))
                ?? throw new CommandException(
                    $"The built-in theme has no {name}. broadsheet theme copy lists its files."
                );
            var target = parsed.GetRequiredValue(folder);
            if (!File.Exists(Path.Combine(target, ThemeManifest.FileName)))
                throw new CommandException($"“{target}” has no theme.json. Name the theme's folder after the file.");
            var written = Write(target, path, ShippedThemes.BuiltIn.Files[path]);
            PrintFiles(parsed, [written], "Wrote ");
            return 0;
        });
    }

    private static Command CreateCheck(Func<ThemePackage, ThemeReport>? check)
    {
        var source = CreateSource();
        return new Command("check", "Try a theme on sample pages; the exit code is 1 if it has errors")
        {
            source,
        }.WithLocalAction(parsed =>
        {
            if (check is null)
                throw new CommandException(
                    "This program cannot render pages. Use the whole broadsheet program, or theme push."
                );
            var package = ThemeFolder.Read(parsed.GetRequiredValue(source));
            var report = package.Ok ? check(package.Value) : new([package.Problem.Detail], []);
            if (parsed.GetValue(GlobalOptions.Json))
                Output.WriteJson(JsonSerializer.SerializeToNode(report, JsonDefaults.Options)!);
            else
                Print(report);
            return report.Errors is [] ? 0 : 1;
        });
    }

    private static Command CreatePush()
    {
        var source = CreateSource();
        var activate = new Option<bool>("--activate") { Description = "Show it to readers at once" };
        return new Command("push", "Upload a theme to a site, which checks it") { source, activate }.WithAction(
            async (site, parsed, cancellation) =>
            {
                var read = ThemeFolder.Read(parsed.GetRequiredValue(source));
                var package = read.Value ?? throw new CommandException(read.Problem!.Detail);
                using var zip = new ByteArrayContent(ThemeZip.Write(package.Files));
                var response = await site.PostAsync("/api/site/themes", zip, cancellation);
                var theme = response.Deserialize<ThemeVersion>(JsonDefaults.Options)!;
                if (parsed.GetValue(activate))
                    await site.PostAsync($"/api/site/themes/{theme.Id}/activate", null, cancellation);
                if (parsed.GetValue(GlobalOptions.Json))
                {
                    Output.WriteJson(response);
                    return 0;
                }
                Print(new([], [.. package.Warnings, .. theme.Warnings]));
                Console.WriteLine($"Uploaded {theme.Manifest.Name} {theme.Manifest.Version} as {theme.Id}.");
                Console.WriteLine(
                    parsed.GetValue(activate)
                        ? "Readers see it now."
                        : "Preview and activate it in the newsroom under Settings, Design, or add --activate."
                );
                return 0;
            }
        );
    }

    private static void Print(ThemeReport report)
    {
        foreach (
            var line in report
                .Errors.Select(error => "error: " + error)
                .Concat(report.Warnings.Select(warning => "warning: " + warning))
        )
            Console.WriteLine(line);
        Console.WriteLine(
            $"{Output.Count(report.Errors.Count, "error")}, {Output.Count(report.Warnings.Count, "warning")}."
        );
    }

    private static void PrintFiles(ParseResult parsed, List<string> files, string prefix)
    {
        if (parsed.GetValue(GlobalOptions.Json))
            Output.WriteAsJson(new { files });
        else
            files.ForEach(file => Console.WriteLine(prefix + file));
    }

    private static string Write(string folder, string name, byte[] content)
    {
        var path = Path.Combine(folder, name);
        if (File.Exists(path))
            throw new CommandException($"{path} exists already. Move it away to get the built-in one.");
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllBytes(path, content);
        return path;
    }
}
