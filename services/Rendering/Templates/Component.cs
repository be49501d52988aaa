using System.Collections.Concurrent;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Layout;
using Fluid;

namespace Broadsheet.Rendering.Templates;

/// <summary>
/// Renders the templates in <c>Components</c>. Themes get their output, and can neither replace them nor read their
/// variables.
/// </summary>
internal static class Component
{
    private static readonly ConcurrentDictionary<string, TemplateFile> Files = new();

    public static SafeHtml Render(string name, object variables) => CreateRenderer(name, variables).Render(Find(name));

    /// <summary>
    /// Adds the variables <c>text</c>, <c>colon</c>, and <c>text_lang</c> with its <c>lang</c> and <c>dir</c>
    /// attributes.
    /// </summary>
    public static SafeHtml Render(string name, UiStrings strings, object variables)
    {
        var renderer = CreateRenderer(name, variables);
        renderer.SetValue("text", TemplateText.For(strings));
        renderer.SetValue("colon", strings.Colon);
        renderer.SetValue("text_lang", PageLayout.LangAttributes(strings.Language));
        return renderer.Render(Find(name));
    }

    private static TemplateRenderer CreateRenderer(string name, object variables)
    {
        var renderer = new TemplateRenderer(variables) { FindPartial = Find };
        if (StrictNames.IsEnabled)
            StrictNames.Apply(renderer, name);
        return renderer;
    }

    private static TemplateFile Find(string name) =>
        Files.GetOrAdd(name, static name =>
            new($"Components/{name}.liquid", EmbeddedAssets.ReadText(name + ".liquid"))
        );
}
