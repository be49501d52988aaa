using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Models;

namespace Broadsheet.Rendering.Views;

/// <summary>The stylesheet of a splash, a table in a block and the posts on a card. Most days need none of them.</summary>
internal static class FrontStyle
{
    public static InlineStyle Style { get; } = InlineStyle.Create(EmbeddedAssets.ReadText("front.css"));

    public static InlineStyle? Find(PageContext context, SplashModel? splash) =>
        splash is not null || HasPosts(context) ? Style : null;

    public static InlineStyle? Find(PageContext context, List<BandModel> blocks) =>
        blocks.Exists(block => block.IsTable) || HasPosts(context) ? Style : null;

    private static bool HasPosts(PageContext context) => context.LiveUpdates.Values.Any(blog => blog.Posts.Count > 0);
}
