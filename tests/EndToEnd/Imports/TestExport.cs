using System.Text.Json;
using Broadsheet.Tests.EndToEnd.Shapes;

namespace Broadsheet.Tests.EndToEnd.Imports;

/// <summary>Writes small exports of WordPress and Ghost. No two instances share a guid, a URL or a name.</summary>
/// <param name="origin">Scheme, host and port of the old site.</param>
public sealed class TestExport(string origin)
{
    /// <summary>A word of this export alone, in its headlines and URLs.</summary>
    public string Run { get; } = "x" + Guid.NewGuid().ToString("N")[..10];

    /// <summary>Stands where an export has passwords and commenters' data.</summary>
    public string Secret => "secret" + Run;

    public string Origin => origin;

    /// <summary>Added to the ids of its items, so that their short links are its own.</summary>
    public int FirstId { get; init; }

    /// <summary>A small picture; each number gives another.</summary>
    public static byte[] GetPicture(int number) =>
        File.ReadAllBytes(
            Directory
                .GetFiles(Path.Combine(TestEnvironment.Root, "deploy/samples/pictures"), "author-*")
                .Order()
                .ElementAt(number)
        );

    public string GetPermalink(int id) => $"/2012/05/{Run}-{id}/";

    public string GetUploadPath(string name) => $"/wp-content/uploads/2012/05/{Run}-{name}";

    public string Post(
        int id,
        string title,
        string? body = null,
        string status = "publish",
        string type = "post",
        DateTime? time = null,
        string more = "",
        string? slug = null
    ) =>
        $"""
            <item><title>{title} {Run}</title><link>{origin}{(
                slug is null ? GetPermalink(id) : $"/{slug}/"
            )}</link><dc:creator>editor</dc:creator>
            <guid isPermaLink="false">{origin}/{Run}/?p={id}</guid>
            <content:encoded><![CDATA[{body ?? $"<p>Report number {id}.</p>"}]]></content:encoded>
            <wp:post_id>{FirstId + id}</wp:post_id><wp:post_name>{slug
                ?? $"{Run}-{id}"}</wp:post_name><wp:status>{status}</wp:status>
            <wp:post_date>{time ?? new DateTime(2012, 5, 4):yyyy-MM-dd HH:mm:ss}</wp:post_date>
            <wp:post_date_gmt>{time ?? new DateTime(2012, 5, 4):yyyy-MM-dd HH:mm:ss}</wp:post_date_gmt>
            <wp:post_type>{type}</wp:post_type><category domain="category" nicename="rowing-{Run}">Rowing</category>
            <category domain="post_tag" nicename="tag-{Run}">Tag {Run}</category>{more}</item>
            """;

    public string Attachment(int id, string name) =>
        Post(
            id,
            "File",
            body: "",
            status: "inherit",
            type: "attachment",
            more: $"<wp:attachment_url>{origin}{GetUploadPath(name)}</wp:attachment_url>"
                + Meta("_wp_attachment_image_alt", "A portrait")
        );

    public static string Meta(string key, object value) =>
        $"<wp:postmeta><wp:meta_key>{key}</wp:meta_key><wp:meta_value>{value}</wp:meta_value></wp:postmeta>";

    public string Comment =>
        $"<wp:comment><wp:comment_id>1</wp:comment_id><wp:comment_author_email>{Secret}@post.example"
        + $"</wp:comment_author_email><wp:comment_content>{Secret}</wp:comment_content></wp:comment>";

    public string WordPress(params IEnumerable<string> items) =>
        $"""
            <?xml version="1.0" encoding="UTF-8"?>
            <rss version="2.0" xmlns:content="http://purl.org/rss/1.0/modules/content/"
              xmlns:dc="http://purl.org/dc/elements/1.1/" xmlns:wp="http://wordpress.org/export/1.2/"><channel>
            <title>The Bell</title><link>{origin}</link><language>en</language><wp:wxr_version>1.2</wp:wxr_version>
            <wp:base_site_url>{origin}</wp:base_site_url><wp:base_blog_url>{origin}</wp:base_blog_url>
            <wp:author><wp:author_login>editor</wp:author_login><wp:author_email>{Secret}@bell.example</wp:author_email>
            <wp:author_display_name>Editor {Run}</wp:author_display_name></wp:author>
            <wp:category><wp:term_id>2</wp:term_id><wp:category_nicename>sport-{Run}</wp:category_nicename>
            <wp:category_parent/><wp:cat_name>Sport {Run}</wp:cat_name></wp:category>
            <wp:category><wp:term_id>3</wp:term_id><wp:category_nicename>rowing-{Run}</wp:category_nicename>
            <wp:category_parent>sport-{Run}</wp:category_parent><wp:cat_name>Rowing</wp:cat_name></wp:category>
            {string.Join('\n', items)}
            </channel></rss>
            """;

    /// <summary>An export whose posts each have a featured image, named after the post's slug.</summary>
    public string Ghost(params (string Slug, string Visibility)[] posts)
    {
        var data = new
        {
            posts = posts.Select(post => new
            {
                id = Run + post.Slug,
                title = $"{post.Slug} {Run}",
                slug = $"{Run}-{post.Slug}",
                html = $"<p>Text of {post.Slug}.</p>",
                feature_image = $"__GHOST_URL__/content/images/2012/05/{Run}-{post.Slug}.webp",
                type = "post",
                status = "published",
                visibility = post.Visibility,
                published_at = "2012-05-04T08:00:00.000Z",
            }),
            users = new[]
            {
                new
                {
                    id = "1",
                    name = "Editor " + Run,
                    slug = Run,
                    password = Secret,
                },
            },
        };
        return JsonSerializer.Serialize(new { db = new[] { new { meta = new { version = "5.75.0" }, data } } });
    }
}
