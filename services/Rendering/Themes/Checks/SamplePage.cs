using Broadsheet.Rendering.Layout;

namespace Broadsheet.Rendering.Themes.Checks;

/// <summary>A page with which a theme is tried.</summary>
/// <param name="Template">The template that writes it.</param>
/// <param name="Description">Completes “on …” in a message.</param>
/// <param name="Context">Its site.</param>
/// <param name="Page">Its content.</param>
internal sealed record SamplePage(string Template, string Description, PageContext Context, WebPage Page);
