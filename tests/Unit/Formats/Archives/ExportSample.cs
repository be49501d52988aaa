using System.Text;
using System.Text.Json;
using Broadsheet.Formats.Archives;
using Broadsheet.Text.Html;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats.Archives;

/// <summary>Writes small exports and reads them.</summary>
internal static class ExportSample
{
    public const string Home = "https://tide.example";
    public const string Uploads = Home + "/wp-content/uploads/";

    public static string Wxr(params string[] children) =>
        $"""
            <?xml version="1.0" encoding="UTF-8" ?>
            <rss version="2.0" xmlns:wp="http://wordpress.org/export/1.2/"><channel>
            <title>The Tide</title><link>{Home}</link><wp:wxr_version>1.2</wp:wxr_version>
            <pubDate>Mon, 01 Jan 2024 12:00:00 +0000</pubDate>
            {string.Join('\n', children)}
            </channel></rss>
            """;

    /// <summary>A published post. Elements in <paramref name="more"/> replace the defaults.</summary>
    public static string Item(int id, string content = "Text.", string more = "") =>
        $"<item>{more}<title>Post {id}</title><link>{Home}/2020/03/04/post-{id}/</link><guid>{Home}/?p={id}</guid>"
        + $"<content:encoded><![CDATA[{content}]]></content:encoded><wp:post_id>{id}</wp:post_id>"
        + $"<wp:post_name>post-{id}</wp:post_name><wp:status>publish</wp:status></item>";

    public static string Attachment(int id, string name, string more = "") =>
        Item(id, "", more + Wp("post_type", "attachment") + Wp("attachment_url", Uploads + name));

    public static string Wp(string name, object value) => $"<wp:{name}>{value}</wp:{name}>";

    public static string Meta(string key, string value) =>
        Wp("postmeta", Wp("meta_key", key) + Wp("meta_value", $"<![CDATA[{value}]]>"));

    public static string Term(string taxonomy, string slug, string name) =>
        $"<category domain=\"{taxonomy}\" nicename=\"{slug}\"><![CDATA[{name}]]></category>";

    public static string Ghost(object data) =>
        JsonSerializer.Serialize(new { db = new[] { new { meta = new { exported_on = 1700000000000 }, data } } });

    public static Archive Open(string text, params string[] harmless) => Open(Encoding.UTF8.GetBytes(text), harmless);

    public static Archive Open(byte[] bytes, params string[] harmless)
    {
        var options = new ArchiveOptions { SiteUrl = new Uri(Home), HarmlessNames = harmless };
        var opened = Archive.Open(new MemoryStream(bytes), options);
        Assert.True(opened.Ok, opened.Problem?.Detail);
        return opened.Value;
    }

    public static List<T> List<T>(this Archive archive) => [.. archive.ReadEntries().OfType<T>()];

    public static ArchivePost ReadPost(string text, params string[] harmless) =>
        Assert.Single(Open(text, harmless).List<ArchivePost>());

    /// <summary>The body as it would be stored, without line ends and with short URLs of uploads.</summary>
    public static string Clean(this ArchivePost post) =>
        HtmlCleaner.Clean(post.Draft.Body, post.Draft.BodyBase).Value!.Html.Replace(">\n", ">").Replace(Uploads, "");

    /// <summary>Everything that an archive hands on.</summary>
    public static string Dump(this Archive archive) =>
        JsonSerializer.Serialize(new object[] { archive.Site, archive.Notes, archive.List<object>() });
}
