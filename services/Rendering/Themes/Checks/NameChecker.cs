using System.Runtime.CompilerServices;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Models;
using Broadsheet.Rendering.Templates;
using Broadsheet.Themes;
using Fluid;
using Fluid.Ast;
using Fluid.Values;

namespace Broadsheet.Rendering.Themes.Checks;

/// <summary>
/// Finds unknown variables, filters, partials and assets, also in branches that no sample takes. It follows the types
/// of the models through loops, assignments and arguments, until no variable gains another.
/// </summary>
internal sealed class NameChecker(Theme theme) : AstVisitor
{
    private const int MaxPasses = 40;

    // A value about which nothing is known, and which therefore has every member.
    private static readonly Type Any = typeof(object);

    private static readonly string[] ListFilters =
    [
        "where",
        "reject",
        "sort",
        "sort_natural",
        "reverse",
        "uniq",
        "compact",
        "slice",
    ];

    private readonly Dictionary<(string File, string Name), HashSet<Type>> variables = [];
    private readonly HashSet<string> rendered = [.. Theme.BuiltIn.Templates.Keys, .. theme.CustomTemplates];
    private readonly List<NameFault> findings = [];
    private TemplateFile file = null!;
    private int offset;
    private bool hasLearned;

    public static ThemeReport Check(Theme theme) => new NameChecker(theme).Run();

    public override Statement Visit(Statement statement)
    {
        if (statement?.SourceOffset >= 0)
            offset = statement.SourceOffset;
        switch (statement)
        {
            case AssignStatement assignment:
                Declare(file.Path, assignment.Identifier, Infer(assignment.Value));
                return statement;
            case OutputStatement output:
                CheckPrintable(Infer(output.Expression));
                return statement;
            case RenderStatement render:
                VisitPartial(render);
                return statement;
            case ForStatement loop:
                Declare(file.Path, loop.Identifier, Infer(loop.Source).Select(GetItemType));
                break;
            case TableRowStatement row:
                Declare(file.Path, row.Identifier, Infer(row.Source).Select(GetItemType));
                break;
            case CaptureStatement capture:
                Declare(file.Path, capture.Identifier, [typeof(string)]);
                break;
            case IncrementStatement { Identifier: { } counter }:
                Declare(file.Path, counter, [typeof(int)]);
                break;
            case DecrementStatement { Identifier: { } counter }:
                Declare(file.Path, counter, [typeof(int)]);
                break;
            case IncludeStatement:
                Report("use render instead of include, and pass the partial its variables.");
                break;
        }
        return base.Visit(statement);
    }

    public override Expression Visit(Expression expression)
    {
        // The parser does not bound a chain of filters or conditions.
        RuntimeHelpers.EnsureSufficientExecutionStack();
        if (expression is not (MemberExpression or FilterExpression))
            return base.Visit(expression);
        Infer(expression);
        return expression;
    }

    private static Type GetItemType(Type type) => type.GenericTypeArguments is [var item] ? item : Any;

    private static bool IsModel(Type type) => type.Namespace == typeof(ThemeVariables).Namespace;

    private static string? FindText(Expression expression) =>
        expression is LiteralExpression { Value: StringValue text } ? text.ToStringValue(new TemplateContext()) : null;

    private ThemeReport Run()
    {
        hasLearned = true;
        for (var pass = 0; hasLearned && pass < MaxPasses; pass++)
        {
            hasLearned = false;
            findings.Clear();
            // The built-in files say which arguments a replaced partial gets.
            foreach (
                var template in Theme
                    .BuiltIn.Templates.Values.Union(theme.Templates.Values)
                    .Where(one => rendered.Contains(one.Path))
            )
            {
                file = template;
                try
                {
                    VisitTemplate(template.Syntax);
                }
                catch (InsufficientExecutionStackException)
                {
                    Report("this expression is too long.");
                }
            }
        }
        var errors = findings
            .Distinct()
            .Take(ThemeChecker.MaxFindings)
            .Select(found => $"{found.File.Locate(found.Offset)}: {found.Message}");
        var unused = theme
            .Templates.Keys.Except(rendered)
            .Select(path => $"{path}: no page uses this file. Check its name.");
        var missing = theme
            .CustomTemplates.Except(theme.Templates.Keys)
            .Select(path => $"{ThemeManifest.FileName}: templates: {path} is missing.");
        var reserved = theme
            .Templates.Keys.Except(Theme.BuiltIn.Templates.Keys)
            .Where(path => path.StartsWith("partials/" + ThemePaths.ReservedPrefix, StringComparison.Ordinal))
            .Select(path => $"{path}: a later release may use this name. Leave out {ThemePaths.ReservedPrefix}.");
        return new([.. errors, .. missing], [.. unused, .. reserved]);
    }

    // Readers would get the model's debugging text.
    private void CheckPrintable(List<Type> types)
    {
        var items = types.ConvertAll(type => type.GenericTypeArguments is [var item] ? item : type);
        if (items is not [var first, ..] || !items.TrueForAll(type => IsModel(type) && type != typeof(TimeModel)))
            return;
        var advice = first == types[0] ? "Print one of its fields" : "Loop over it, and print a field of each item";
        Report($"this value is not text. {advice}: {string.Join(", ", FindMembers(first)!.Keys)}.");
    }

    private void VisitPartial(RenderStatement render)
    {
        if (theme.FindPartial(render.Path) is not { Path: var path })
        {
            Report($"partials/{render.Path}.liquid is missing. Name a partial without its folder and extension.");
            return;
        }
        hasLearned |= rendered.Add(path);
        var alias = render.Alias ?? Path.GetFileName(render.Path);
        if (render.With is not null)
            Declare(path, alias, Infer(render.With));
        if (render.For is not null)
            Declare(path, alias, Infer(render.For).Select(GetItemType));
        foreach (var argument in render.AssignStatements)
            Declare(path, argument.Identifier, Infer(argument.Value));
    }

    private void Declare(string path, string name, IEnumerable<Type> types)
    {
        hasLearned |= variables.TryAdd((path, name), []);
        foreach (var type in types)
            hasLearned |= variables[(path, name)].Add(type);
    }

    private List<Type> Infer(Expression expression)
    {
        RuntimeHelpers.EnsureSufficientExecutionStack();
        if (expression is MemberExpression member)
            return InferMember(member);
        if (expression is FilterExpression filter)
            return InferFilter(filter);
        base.Visit(expression);
        return [Any];
    }

    private List<Type> InferFilter(FilterExpression filter)
    {
        if (!TemplateRenderer.HasFilter(filter.Name))
            Report($"there is no filter “{filter.Name}”.");
        if (filter.Name == "asset_url" && FindText(filter.Input) is { } asset && theme.FindAssetUrl(asset) is null)
            Report($"assets/{asset} is missing.");
        var input = Infer(filter.Input);
        var arguments = filter.Parameters.SelectMany(argument => Infer(argument.Expression)).ToList();
        CheckField(filter, input);
        return filter.Name switch
        {
            "first" or "last" or "find" => input.ConvertAll(GetItemType),
            "concat" or "default" => [.. input.Union(arguments)],
            _ => ListFilters.Contains(filter.Name) ? input : [Any],
        };
    }

    // Some filters take the name of a field of the list's items.
    private void CheckField(FilterExpression filter, List<Type> lists)
    {
        if (
            filter.Name is not ("map" or "where" or "reject" or "find" or "sort")
            || filter.Parameters is not [var first, ..]
            || FindText(first.Expression) is not { } field
        )
            return;
        var types = field
            .Split('.')
            .Aggregate(lists.ConvertAll(GetItemType), (owners, name) => Select(owners, "an item", name));
        if (filter.Name == "sort" && types.Contains(typeof(TimeModel)))
            Report($"sort by '{field}.iso' instead.");
    }

    private List<Type> InferMember(MemberExpression member)
    {
        if (
            member.Segments[0] is not IdentifierSegment { Identifier: var path }
            || path is "forloop" or "tablerowloop" or "continue"
        )
            return [Any];
        var global = FindMembers(typeof(ThemeVariables))!.GetValueOrDefault(path);
        if (!variables.TryGetValue((file.Path, path), out var local) && global is null)
            Report($"there is no variable “{path}” here.");
        var types = (local ?? []).Append(global).OfType<Type>().ToList();
        foreach (var segment in member.Segments.Skip(1))
        {
            var name = (segment as IdentifierSegment)?.Identifier;
            types = name is null ? types.ConvertAll(GetItemType) : Select(types, path, name);
            path += name is null ? "[…]" : "." + name;
        }
        return types;
    }

    private List<Type> Select(List<Type> owners, string path, string name)
    {
        var members = owners.ConvertAll(FindMembers);
        var found = members
            .Select(known => known is null ? Any : known.GetValueOrDefault(name))
            .OfType<Type>()
            .ToList();
        if (found.Count > 0 || members is not [{ } first, ..])
            return found;
        var hint = first.Count is > 0 and < 40 ? $" It has {string.Join(", ", first.Keys)}." : "";
        Report($"{path} has no “{name}”.{hint}");
        return [];
    }

    // Null if any name may be right.
    private Dictionary<string, Type>? FindMembers(Type type)
    {
        var manifest = theme.Version.Manifest;
        if (type == typeof(Dictionary<string, FluidValue>))
            return TemplateText.For(UiStrings.FindOrEnglish("en")).ToDictionary(text => text.Key, _ => typeof(string));
        if (type == typeof(Dictionary<string, string>))
            return manifest.GetText("en").ToDictionary(text => text.Key, _ => typeof(string));
        if (type == typeof(Dictionary<string, object?>))
            return manifest.Settings.ToDictionary(
                setting => setting.Key,
                setting => setting.Value.Type == ThemeSettingType.Picture ? typeof(ImageModel) : typeof(string)
            );
        if (type == typeof(Dictionary<string, BandModel>))
            return manifest.Lists.ToDictionary(list => list.Key, _ => typeof(BandModel));
        if (IsModel(type))
            return ModelAccess
                .ListProperties(type)
                .ToDictionary(member => member.Key, member => member.Value.PropertyType);
        return type == Any
            ? null
            : new()
            {
                ["size"] = typeof(int),
                ["first"] = GetItemType(type),
                ["last"] = GetItemType(type),
            };
    }

    private void Report(string message)
    {
        if (theme.Templates.GetValueOrDefault(file.Path) == file)
            findings.Add(new(file, offset, message));
    }

    private sealed record NameFault(TemplateFile File, int Offset, string Message);
}
