using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Models;
using Broadsheet.Rendering.Templates;
using Broadsheet.Site.Urls;

namespace Broadsheet.Rendering.Views;

/// <summary>
/// The buttons and share links of an article. They use its main URL, and nothing is loaded from the services.
/// </summary>
internal static class ToolsView
{
    public static SafeHtml Render(Article article, PageContext context, UiStrings strings)
    {
        if (context.IsPreview)
            return SafeHtml.None;
        var address = context.Site.AddressOf(article.Path!);
        var link = Uri.EscapeDataString(address);
        var text = Uri.EscapeDataString(new Presentation(article, strings).Headline);
        var both = $"{text}%20{link}";
        LinkModel[] links =
        [
            LinkView.Create(strings.Mail, $"mailto:?subject={text}&body={both}"),
            LinkView.Create("Telegram", $"https://t.me/share/url?url={link}&text={text}"),
            LinkView.Create("WhatsApp", $"https://wa.me/?text={both}"),
            LinkView.Create("Bluesky", $"https://bsky.app/intent/compose?text={both}"),
            LinkView.Create("X", $"https://x.com/intent/post?url={link}&text={text}"),
            LinkView.Create("Facebook", $"https://www.facebook.com/sharer/sharer.php?u={link}"),
        ];
        // A saved copy would outlive the reader's sign-in and membership.
        var savedUrl = article.RestrictedTo is null ? context.GetPath(ReservedPaths.Saved) : null;
        return Component.Render(
            "tools",
            strings,
            new
            {
                address,
                links,
                savedUrl,
            }
        );
    }
}
