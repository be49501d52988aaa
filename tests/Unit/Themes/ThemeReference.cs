using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Models;
using Broadsheet.Rendering.Templates;
using Broadsheet.Tests.Unit.Rules;
using Broadsheet.Themes;
using Broadsheet.Web;

namespace Broadsheet.Tests.Unit.Themes;

/// <summary>
/// Writes the manual's page of variables from the models' summaries and the templates' first comments.
/// </summary>
internal static class ThemeReference
{
    public static List<Type> ListModels()
    {
        List<Type> models = [typeof(ThemeVariables)];
        for (var index = 0; index < models.Count; index++)
            models.AddRange([
                .. models[index]
                    .GetProperties()
                    .Select(property => GetItemType(property.PropertyType))
                    .Where(IsModel)
                    .Except(models),
            ]);
        return models;
    }

    /// <summary>The name of a type in the manual; null for one that templates must not get.</summary>
    public static string? Describe(Type type) =>
        type switch
        {
            _ when type == typeof(string) => "text",
            _ when type == typeof(SafeHtml) => "HTML",
            _ when type == typeof(bool) => "true or false",
            _ when type == typeof(int?) => "number",
            { GenericTypeArguments: [var item] } when Describe(item) is { } name => "list of " + name,
            { GenericTypeArguments: [_, { Name: "String" or "Object" or "FluidValue" }] } => "values by key",
            { GenericTypeArguments: [_, var value] } when IsModel(value) => Describe(value) + " by key",
            _ when IsModel(type) => $"[{GetTitle(type)}](#{GetTitle(type).ToLowerInvariant()})",
            _ => null,
        };

    /// <summary>A template that prints every model whole, and each of its fields.</summary>
    public static string PrintEverything() => Print(typeof(ThemeVariables), "", 0);

    public static string CreatePage()
    {
        List<string> lines =
        [
            "# Theme variables and partials",
            "",
            "<!-- docs/update writes this page from the source. -->",
            "",
            "This page lists all that a [theme](themes.md) can use. A required field must appear on its page.",
            "Fields with attributes begin with a space, so write them as in `<a{{ link.attributes }}>`.",
            "",
            "## Templates and partials",
            "",
            "`broadsheet theme copy FILE` adds one of these to your theme.",
            "",
            "| file | content |",
            "|---|---|",
        ];
        foreach (
            var (path, content) in ShippedThemes
                .BuiltIn.Files.Where(file => ThemePaths.IsTemplate(file.Key))
                .OrderByDescending(file => file.Key[0])
        )
            lines.Add($"| `{path}` | {Regex.Match(Encoding.UTF8.GetString(content), @"^\{% # (.*) %\}").Groups[1]} |");
        foreach (var model in ListModels())
        {
            var summaries = ReadSummaries(model);
            lines.AddRange([
                "",
                "## " + GetTitle(model),
                "",
                summaries[0],
                "",
                "| name | type | content |",
                "|---|---|---|",
            ]);
            lines.AddRange(
                model
                    .GetProperties()
                    .Select(
                        (property, place) =>
                            $"| `{ModelAccess.ToName(property.Name)}` | {Describe(property.PropertyType)} "
                            + $"| {summaries[place + 1]} |"
                    )
            );
        }
        lines.AddRange([
            "",
            "## Interface text",
            "",
            "These are the keys of `text`. The page **Interface text** in the settings shows their words.",
            "",
        ]);
        lines.AddRange(
            TemplateText
                .For(UiStrings.FindOrEnglish("en"))
                .Keys.Order(StringComparer.Ordinal)
                .Chunk(6)
                .Select(keys => $"`{string.Join("` `", keys)}`")
        );
        return string.Join('\n', lines) + "\n";
    }

    private static bool IsModel(Type type) => type.Namespace == typeof(ThemeVariables).Namespace;

    private static Type GetItemType(Type type) => type.GenericTypeArguments is [var item] ? item : type;

    private static string GetTitle(Type model) =>
        model == typeof(ThemeVariables) ? "Global variables" : model.Name[..^"Model".Length];

    private static string Print(Type model, string prefix, int depth)
    {
        var parts = new List<string>();
        foreach (var (name, property) in ModelAccess.ListProperties(model))
        {
            var type = GetItemType(property.PropertyType);
            parts.Add($"{{{{ {prefix}{name} }}}}");
            if (type == typeof(PictureModel))
                parts.Add($"{{{{ {prefix}picture | picture_tag: 'half' }}}}");
            if (!IsModel(type) || type == model)
                continue;
            parts.Add(
                type == property.PropertyType
                    ? Print(type, $"{prefix}{name}.", depth)
                    : $"{{% for item{depth} in {prefix}{name} %}}"
                        + Print(type, $"item{depth}.", depth + 1)
                        + "{% endfor %}"
            );
        }
        return string.Concat(parts);
    }

    private static List<string> ReadSummaries(Type model)
    {
        var source = File.ReadAllText(
            Path.Combine(ProjectReferenceTests.RepositoryRoot, "services/Rendering/Models", model.Name + ".cs")
        );
        var plain = Regex.Replace(Regex.Replace(source, @"\s*///", ""), "</?c>", "`");
        return [.. Regex.Matches(plain, "<summary>(.*?)</summary>").Select(summary => summary.Groups[1].Value.Trim())];
    }
}
