using Broadsheet.Hosting;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;

namespace Broadsheet.Ingestion.Exports;

/// <summary>
/// Collects the items of one WXR file. Each file declares the authors, terms and attachments that its posts use, since
/// WordPress connects them only within a file.
/// </summary>
/// <param name="site">The site's settings.</param>
/// <param name="items">An empty temporary file.</param>
internal sealed class WxrPart(SiteOptions site, Stream items)
{
    private const string Start = """
        <?xml version="1.0" encoding="UTF-8" ?>
        <rss version="2.0"
        xmlns:excerpt="http://wordpress.org/export/1.2/excerpt/"
        xmlns:content="http://purl.org/rss/1.0/modules/content/"
        xmlns:wfw="http://wellformedweb.org/CommentAPI/"
        xmlns:dc="http://purl.org/dc/elements/1.1/"
        xmlns:wp="http://wordpress.org/export/1.2/">
        <channel>
        """;

    // Bytes for the channel's own elements, and for the terms of the last post.
    private const int Reserve = 64 * 1024;

    private readonly TimeZoneInfo zone = site.FindZone();
    private readonly HashSet<int> declared = [];
    private readonly Wxr authors = new(site.FindZone());
    private readonly Wxr categories = new(site.FindZone());
    private readonly Wxr tags = new(site.FindZone());
    private readonly Wxr profiles = new(site.FindZone());

    private long Size => items.Length + authors.Size + categories.Size + tags.Size + profiles.Size;

    /// <summary>
    /// Adds the items that the file lacks, and declares their terms. Adds nothing and returns false if the file has
    /// items already and would grow beyond a size in bytes.
    /// </summary>
    public async Task<bool> TryAddAsync(IReadOnlyList<ExportItem> group, long limit, CancellationToken cancellation)
    {
        var added = group.Where(item => !declared.Contains(item.Id)).DistinctBy(item => item.Id).ToList();
        var wxr = new Wxr(zone);
        foreach (var item in added)
            wxr.AddItem(item);
        if (items.Length > 0 && Size + wxr.Size + Reserve > limit)
            return false;

        declared.UnionWith(added.Select(item => item.Id));
        foreach (var term in added.SelectMany(item => item.Terms))
            Declare(term);
        await items.WriteAsync(wxr.ToUtf8(), cancellation);
        return true;
    }

    /// <summary>Writes the whole file.</summary>
    public async Task WriteAsync(Stream output, DateTimeOffset now, CancellationToken cancellation)
    {
        var channel = new Wxr(zone);
        channel.AddMarkup(Start);
        channel.AddValue("title", Wxr.ToHtml(site.Name));
        channel.AddValue("link", site.AddressOf(""));
        channel.AddValue("description", Wxr.ToHtml(site.Description));
        channel.AddPubDate(now);
        channel.AddValue("language", site.Language);
        channel.AddValue("wp:wxr_version", "1.2");
        channel.AddValue("wp:base_site_url", site.AddressOf(""));
        channel.AddValue("wp:base_blog_url", site.AddressOf(""));
        var generator = new Wxr(zone);
        generator.AddValue("generator", $"Broadsheet {ProductVersion.Current}");
        foreach (var section in new[] { channel, authors, categories, tags, generator, profiles })
            await output.WriteAsync(section.ToUtf8(), cancellation);
        items.Position = 0;
        await items.CopyToAsync(output, cancellation);
        await output.WriteAsync("</channel>\n</rss>\n"u8.ToArray(), cancellation);
    }

    private void Declare(ExportTerm term)
    {
        if (!declared.Add(term.Id))
            return;
        if (term.Kind == TermKind.Section)
            DeclareCategory(term);
        else if (term.Kind == TermKind.Topic)
            DeclareTag(term);
        else
            DeclareAuthor(term);
    }

    private void DeclareCategory(ExportTerm term)
    {
        if (term.Parent is not null)
            Declare(term.Parent);
        categories.AddMarkup("<wp:category>");
        categories.AddValue("wp:term_id", term.Id);
        categories.AddText("wp:category_nicename", term.Slug);
        categories.AddText("wp:category_parent", term.Parent?.Slug);
        categories.AddText("wp:cat_name", Wxr.ToHtml(term.Name));
        if (!string.IsNullOrEmpty(term.Description))
            categories.AddText("wp:category_description", Wxr.ToHtml(term.Description));
        categories.AddMarkup("</wp:category>");
    }

    private void DeclareTag(ExportTerm term)
    {
        tags.AddMarkup("<wp:tag>");
        tags.AddValue("wp:term_id", term.Id);
        tags.AddText("wp:tag_slug", term.Slug);
        tags.AddText("wp:tag_name", Wxr.ToHtml(term.Name));
        if (!string.IsNullOrEmpty(term.Description))
            tags.AddText("wp:tag_description", Wxr.ToHtml(term.Description));
        tags.AddMarkup("</wp:tag>");
    }

    private void DeclareAuthor(ExportTerm term)
    {
        authors.AddMarkup("<wp:author>");
        authors.AddValue("wp:author_id", term.Id);
        authors.AddText("wp:author_login", term.Slug);
        authors.AddText("wp:author_email", "");
        authors.AddText("wp:author_display_name", Wxr.ToHtml(term.Name));
        authors.AddText("wp:author_first_name", "");
        authors.AddText("wp:author_last_name", "");
        authors.AddMarkup("</wp:author>");
        if (!string.IsNullOrEmpty(term.Description))
            profiles.AddItem(DescribeProfile(term));
    }

    // A user in WXR has no biography, but a guest author of the plugin Co-Authors Plus has.
    private ExportItem DescribeProfile(ExportTerm author) =>
        new(author.Id, "guest-author", ExportItem.Public, author.Name, DateTimeOffset.UnixEpoch)
        {
            Link = site.AddressOf(author.GetPath()),
            Slug = "cap-" + author.Slug,
            Fields =
            [
                ("cap-display_name", Wxr.ToHtml(author.Name)),
                ("cap-user_login", author.Slug),
                ("cap-linked_account", author.Slug),
                ("cap-description", Wxr.ToHtml(author.Description)),
            ],
        };
}
