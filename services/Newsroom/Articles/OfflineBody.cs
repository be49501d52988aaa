using AngleSharp.Dom;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Text.Html;
using Microsoft.AspNetCore.Components;

namespace Broadsheet.Newsroom.Articles;

/// <summary>
/// Prepares a body that Ingestion has sanitised for reading in the newsroom, where it must load nothing.
/// </summary>
internal static class OfflineBody
{
    /// <summary>The body with a description in place of each picture, and with no text folded away.</summary>
    public static MarkupString Render(string? body, UiText text)
    {
        var document = HtmlCleaner.ParseCleaned(body ?? "");
        foreach (var picture in document.QuerySelectorAll("img"))
        {
            var description = document.CreateElement("span");
            description.ClassName = "copy-picture";
            description.TextContent = $"{text["copy.picture"]} {picture.GetAttribute("alt")}";
            picture.Replace(description);
        }
        foreach (var details in document.QuerySelectorAll("details"))
            details.SetAttribute("open", "");
        foreach (var link in document.QuerySelectorAll("a[href^=http]"))
        {
            link.SetAttribute("target", "_blank");
            link.SetAttribute("rel", "noreferrer");
        }
        return new(document.Body!.InnerHtml);
    }
}
