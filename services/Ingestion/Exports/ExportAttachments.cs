using System.Globalization;
using Broadsheet.Contracts;

namespace Broadsheet.Ingestion.Exports;

/// <summary>Describes media files as attachments, which WordPress downloads into its library.</summary>
internal sealed class ExportAttachments(ExportIds ids)
{
    /// <summary>A post with its featured image, after the attachments of all its files.</summary>
    /// <param name="post">The post or page.</param>
    /// <param name="urls">The URLs of its files.</param>
    /// <param name="pictures">Its pictures by their URLs.</param>
    /// <param name="lead">The URL of its featured image, if it has one.</param>
    public List<ExportItem> AddTo(
        ExportItem post,
        IEnumerable<string> urls,
        IReadOnlyDictionary<string, Picture> pictures,
        string? lead
    )
    {
        // WordPress shows an attachment to those who may see its parent, so only public posts share one.
        var owner = post.Status == ExportItem.Public ? "" : post.Link;
        var attachments = urls.Concat(lead is null ? [] : [lead])
            .Distinct()
            .Select(url => Describe(url, pictures.GetValueOrDefault(url) ?? new(), owner, post.Published))
            .Select(attachment => attachment with { ParentId = post.Id })
            .ToList();
        var featured = attachments.Find(attachment => attachment.FileUrl == lead);
        var thumbnail = ("_thumbnail_id", featured?.Id.ToString(CultureInfo.InvariantCulture));
        return [.. attachments, post with { Fields = [.. post.Fields, thumbnail] }];
    }

    /// <summary>A file of the library that no post has. Readers have never been led to it, so it is private.</summary>
    public ExportItem DescribeUnused(string url, MediaItem file)
    {
        var words = new Picture
        {
            Caption = file.Caption,
            Credit = file.Credit,
            Alt = file.Alt,
        };
        return Describe(url, words, owner: "library", file.Added) with { Status = ExportItem.Private };
    }

    // A featured image has the words of its attachment, so a picture with two captions needs two.
    private ExportItem Describe(string url, Picture words, string owner, DateTimeOffset time)
    {
        var id = ids.GetId(string.Join('\n', url, words.Caption, words.Credit, words.Alt, owner));
        var slug = string.Create(CultureInfo.InvariantCulture, $"file-{id}");
        // WordPress takes items with the same title and date for one.
        return new(id, "attachment", "inherit", slug, time)
        {
            Link = url,
            FileUrl = url,
            Slug = slug,
            Excerpt = words.Caption,
            Fields =
            [
                ("_wp_attachment_image_alt", words.Alt is null ? null : Wxr.ToHtml(words.Alt)),
                ("_media_credit", words.Credit is null ? null : Wxr.ToHtml(words.Credit)),
            ],
        };
    }
}
