using System.Globalization;
using Broadsheet.Contracts;

namespace Broadsheet.Ingestion.Exports;

/// <summary>
/// Describes the files of public posts as attachments, which WordPress downloads into its library. It serves them under
/// names that anybody can guess, so the files of other posts get none and keep their unlisted URLs.
/// </summary>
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
        if (!post.IsPublic)
            return [post];
        var attachments = urls.Concat(lead is null ? [] : [lead])
            .Distinct()
            .Select(url => Describe(url, pictures.GetValueOrDefault(url) ?? new(), post))
            .ToList();
        var featured = attachments.Find(attachment => attachment.FileUrl == lead);
        var thumbnail = ("_thumbnail_id", featured?.Id.ToString(CultureInfo.InvariantCulture));
        return [.. attachments, post with { Fields = [.. post.Fields, thumbnail] }];
    }

    // A featured image has the words of its attachment, so a picture with two captions needs two.
    private ExportItem Describe(string url, Picture words, ExportItem post)
    {
        var id = ids.GetId(string.Join('\n', url, words.Caption, words.Credit, words.Alt));
        var slug = string.Create(CultureInfo.InvariantCulture, $"file-{id}");
        // WordPress takes items with the same title and date for one.
        return new(id, "attachment", "inherit", slug, post.Published)
        {
            Link = url,
            FileUrl = url,
            Slug = slug,
            Excerpt = ExportBody.JoinCredit(words.Caption, words.Credit),
            ParentId = post.Id,
            Fields =
            [
                ("_wp_attachment_image_alt", words.Alt is null ? null : Wxr.ToHtml(words.Alt)),
                ("_media_credit", words.Credit is null ? null : Wxr.ToHtml(words.Credit)),
            ],
        };
    }
}
