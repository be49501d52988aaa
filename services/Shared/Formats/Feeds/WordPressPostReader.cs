using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;
using Broadsheet.Text;

namespace Broadsheet.Formats.Feeds;

/// <summary>
/// Reads posts as the interface of WordPress lists them (<c>/wp-json/wp/v2/posts</c>), which many sites have whose feed
/// is switched off. With <c>?_embed</c>, authors and pictures are in it.
/// </summary>
internal static class WordPressPostReader
{
    /// <summary>The posts of a list; none if it lists something else.</summary>
    public static IReadOnlyList<LenientJsonObject> FindPosts(LenientJsonObject root) =>
        [
            .. root.Objects("items")
                .Where(post => post.Has("link") && post.Object("title")?.Has("rendered") == true)
                .Take(FeedReader.MaxItems),
        ];

    /// <summary>Reads the posts as a feed. Posts that WordPress does not show are left out.</summary>
    public static ParsedFeed Read(IReadOnlyList<LenientJsonObject> posts, Uri address)
    {
        var shown = posts.Where(post => post.Text("status") is null or "publish" && !IsProtected(post)).ToList();
        return new ParsedFeed
        {
            Home = new Uri(address, "/"),
            Items = [.. shown.Where(post => !post.IsTruncated).Select(post => ReadPost(post, address))],
            Dropped =
                shown.Count < posts.Count
                    ? [$"{posts.Count - shown.Count} posts that WordPress does not show to everybody were left out."]
                    : [],
        };
    }

    private static bool IsProtected(LenientJsonObject post) =>
        post.Object("content")?.Kind("protected") == JsonValueKind.True;

    private static ArticleDraft ReadPost(LenientJsonObject post, Uri address)
    {
        var page = WebAddress.Resolve(post.Text("link"), address);
        var embedded = post.Object("_embedded");
        return new ArticleDraft
        {
            // The same as in the site's feed.
            Guid = PlainText.ToLine(ReadRendered(post, "guid")) ?? page?.AbsoluteUri,
            Address = page?.AbsoluteUri,
            Headline = FeedReader.CleanLongText(ReadRendered(post, "title")),
            Standfirst = FeedReader.CleanLongText(ReadRendered(post, "excerpt")),
            Body = ReadRendered(post, "content"),
            BodyBase = page,
            Bylines = [.. (embedded?.Objects("author") ?? []).Select(author => author.Text("name")).OfType<string>()],
            FirstPublished = ReadTime(post, "date"),
            Updated = ReadTime(post, "modified"),
            Pictures =
            [
                .. (embedded?.Objects("wp:featuredmedia") ?? [])
                    .Where(picture => picture.Text("media_type") == "image")
                    .Select(picture => new Picture
                    {
                        Address = WebAddress.ResolveToText(picture.Text("source_url"), address),
                        Alt = picture.Text("alt_text"),
                        Caption = FeedReader.CleanLongText(ReadRendered(picture, "caption")),
                    })
                    .Where(picture => picture.Address is not null),
            ],
        };
    }

    private static DateTimeOffset? ReadTime(LenientJsonObject post, string name) =>
        DateParser.Parse(post.Text(name + "_gmt") is { } utc ? utc.TrimEnd('Z') + "Z" : post.Text(name));

    private static string? ReadRendered(LenientJsonObject post, string name) => post.Object(name)?.Text("rendered");
}
