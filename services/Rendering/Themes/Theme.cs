using System.Text;
using Broadsheet.Rendering.Models;
using Broadsheet.Rendering.Templates;
using Broadsheet.Themes;

namespace Broadsheet.Rendering.Themes;

/// <summary>A version of a theme with its parsed templates. The built-in theme supplies those that it lacks.</summary>
internal sealed record Theme
{
    private readonly string[] templatesWithBlocks;
    private readonly string[] templatesWithShapes;
    private readonly Dictionary<string, string> aliases;

    /// <exception cref="TemplateException">A template has a syntax error.</exception>
    public Theme(ThemeVersion version, IReadOnlyDictionary<string, byte[]> files)
    {
        Version = version;
        var sources = files
            .Where(file => ThemePaths.IsTemplate(file.Key))
            .ToDictionary(file => file.Key, file => Encoding.UTF8.GetString(file.Value));
        Templates = sources.ToDictionary(file => file.Key, file => new TemplateFile(file.Key, file.Value));
        aliases = PartialNames.ListAliases(sources);
        templatesWithBlocks = ListFrontsWith("blocks");
        templatesWithShapes = ListFrontsWith("splash");
        MayNestMenus = Mentions("children");

        string[] ListFrontsWith(string field) =>
            Array.FindAll<string>(["home", "list"], name =>
                !Templates.ContainsKey($"templates/{name}.liquid") || Mentions($"{name}.{field}")
            );

        bool Mentions(string variable) => sources.Values.Any(text => text.Contains(variable, StringComparison.Ordinal));
    }

    public static Theme BuiltIn { get; } = FindShipped(ShippedThemes.BuiltInId)!;

    public ThemeVersion Version { get; }

    /// <summary>Its own templates and partials, by path.</summary>
    public IReadOnlyDictionary<string, TemplateFile> Templates { get; }

    public bool MayNestMenus { get; }

    public bool IsBuiltIn => Version.Id == ShippedThemes.BuiltInId;

    /// <summary>Collects its failures while readers see it; null in a preview or a check.</summary>
    public ThemeHealth? Health { get; init; }

    /// <summary>Whether it comes from a designer's folder, so that its pages must not be cached.</summary>
    public bool IsInDevelopment { get; init; }

    /// <summary>The time that the templates of one page may take.</summary>
    public TimeSpan TimeLimit { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>In a check: the values of its settings, in place of the site's.</summary>
    public Dictionary<string, string>? TrialSettings { get; init; }

    /// <summary>Gets a message for each part without which a page misleads. A check collects them all.</summary>
    public Action<string> OnMissingPart { get; init; } = message => throw new TemplateException(message);

    /// <summary>In a check: gets a message for each other part that a page lacks.</summary>
    public Action<string>? OnOmittedPart { get; init; }

    /// <summary>The paths of the templates that it declares for editors to choose.</summary>
    public IEnumerable<string> CustomTemplates =>
        Version.Manifest.Templates.SelectMany(kind =>
            kind.Value.Keys.Select(key => ThemePaths.GetCustomTemplate(kind.Key, key))
        );

    public static Theme? FindShipped(string id) =>
        ShippedThemes.Find(id) is { } package ? new(package.Version with { Id = id }, package.Files) : null;

    /// <summary>
    /// The layouts for the blocks of a template. There are none if it does not write blocks: its pages stay automatic,
    /// and so lose no story.
    /// </summary>
    public Dictionary<string, string> GetLayouts(string template)
    {
        if (!templatesWithBlocks.Contains(template))
            return [];
        return Version.Manifest.Layouts.Count > 0 ? Version.Manifest.Layouts : BuiltIn.Version.Manifest.Layouts;
    }

    /// <summary>Whether a template writes the splash. If not, its stories must stay in the usual places.</summary>
    public bool HasShapes(string template) => templatesWithShapes.Contains(template);

    public TemplateFile? FindPartial(string name) => Find(ThemePaths.GetPartial(aliases.GetValueOrDefault(name, name)));

    /// <summary>The URL of a file below <c>assets</c>; null if there is no such file.</summary>
    public string? FindAssetUrl(string name) =>
        Version.Files.ContainsKey(ThemePaths.Assets + name)
            ? ThemePaths.GetUrl(Version.GetAssetFolder(), ThemePaths.Assets + name)
            : null;

    /// <summary>Renders a page's template and then the layout, in UTF-8.</summary>
    /// <exception cref="TemplateException">A template failed, exceeded a limit, or would mislead.</exception>
    public byte[] Render(ThemeVariables variables, DateTimeOffset now, TimeZoneInfo zone)
    {
        // Only a stalled machine could make a shipped theme miss a deadline.
        using var deadline = ShippedThemes.Ids.Contains(Version.Id) ? null : new CancellationTokenSource(TimeLimit);
        var template = ChooseTemplate(variables);
        var layout = Find("templates/layout.liquid")!;
        var parts = new RequiredParts(variables, (template ?? layout).Path);
        if (template is not null)
            variables = variables with { Content = CreateRenderer().Render(template) };
        return CreateRenderer().RenderUtf8(layout, IsBuiltIn ? null : Inspect);

        void Inspect(ReadOnlySpan<char> html)
        {
            parts.ListMissing(html).ForEach(OnMissingPart);
            if (OnOmittedPart is not null)
                parts.ListOmitted(html).ForEach(OnOmittedPart);
        }

        TemplateRenderer CreateRenderer()
        {
            var renderer = new TemplateRenderer(variables)
            {
                FindPartial = FindPartial,
                FindAssetUrl = FindAssetUrl,
                Now = () => TimeZoneInfo.ConvertTime(now, zone),
                TimeZone = zone,
                Dates = variables.Theme.Dates,
                Leads = parts.Leads,
            };
            if (deadline is not null)
                renderer.Limit(deadline.Token);
            return renderer;
        }
    }

    // The editor may have chosen a template of another theme.
    private TemplateFile? ChooseTemplate(ThemeVariables variables)
    {
        var usual = Find($"templates/{variables.Page.Template}.liquid");
        if ((variables.Article?.Template ?? variables.StaticPage?.Template) is not { } key)
            return usual;
        var path = ThemePaths.GetCustomTemplate(variables.Page.Template!, key);
        return CustomTemplates.Contains(path) ? Find(path) ?? usual : usual;
    }

    private TemplateFile? Find(string path) =>
        Templates.GetValueOrDefault(path) ?? BuiltIn.Templates.GetValueOrDefault(path);
}
