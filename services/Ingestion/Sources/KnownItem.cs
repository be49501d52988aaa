using System.Security.Cryptography;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Text;

namespace Broadsheet.Ingestion.Sources;

/// <summary>
/// An item that a source has recently listed, and its article. Guids can change, and some are not unique, so an item is
/// also recognised by its link, title and date. Texts are stored as hashes, to keep the state small.
/// </summary>
internal sealed record KnownItem : ExtensibleRecord
{
    /// <summary>A match with this score or more is based on more than the guid or the link.</summary>
    public const int SureMatch = 3;

    /// <summary>Score of a match by the guid or the link alone.</summary>
    public const int WeakMatch = 2;

    /// <summary>
    /// Score of an item that has another guid and another link: a site has moved, or puts its headlines into its
    /// addresses. It counts only if no other item has a better match.
    /// </summary>
    public const int RenamedMatch = 1;

    // A shorter text may be the same in many items.
    private const int MinText = 200;

    /// <summary>Id of the article.</summary>
    public required string Id { get; init; }

    public string? Guid { get; init; }

    public string? Link { get; init; }

    public string? Title { get; init; }

    /// <summary>The text, if it is long enough to tell stories apart.</summary>
    public string? Text { get; init; }

    /// <summary>The date that the feed gives; null if it gives none that can be believed.</summary>
    public DateTimeOffset? Date { get; init; }

    /// <summary>Describes the article of a feed's item.</summary>
    public static KnownItem FromArticle(Article article, string? guid, DateTimeOffset? date) =>
        new()
        {
            Id = article.Id,
            Guid = string.IsNullOrWhiteSpace(guid) ? null : Hash(ToKey(guid.Trim())),
            Link = article.Source.Address is { } address ? Hash(ToKey(address)) : null,
            Title = Hash(article.Headline),
            Text = article.Body.Length >= MinText ? Hash(article.Body) : null,
            Date = date,
        };

    /// <summary>
    /// Score of a match with another item of the same document or an earlier one; 0 if they are different stories.
    /// </summary>
    public int Match(KnownItem other, bool isSameDocument)
    {
        var (isSameLink, isSameTitle) = (Link is not null && Link == other.Link, Title == other.Title);
        var isSameDate = Date is null || other.Date is null || Date == other.Date;
        if (Guid is not null && Guid == other.Guid)
        {
            // A story can change its address and title between two documents, but not within one.
            var isOther =
                !isSameLink
                && !isSameTitle
                && (
                    isSameDocument || (Link != other.Link && Date is not null && other.Date is not null && !isSameDate)
                );
            return isOther ? 0 : 2 + (isSameLink ? 3 : 0) + (isSameTitle ? 2 : 0);
        }
        if (isSameLink && isSameTitle && isSameDate)
            return SureMatch;
        return isSameDocument ? 0
            : isSameLink && Guid is null && other.Guid is null ? WeakMatch
            : Date is not null && Date == other.Date && (isSameTitle || Text is not null && Text == other.Text)
                ? RenamedMatch
            : 0;
    }

    /// <summary>Whether a draft has this item's guid, link or title.</summary>
    public bool SharesName(ArticleDraft draft) =>
        (draft.Guid is { } guid && Guid == Hash(ToKey(guid.Trim())))
        || (draft.Address is { } address && Link == Hash(ToKey(address)))
        || Title == Hash(PlainText.ToLine(draft.Headline) ?? "");

    /// <summary>Keys to find other versions of the item. Two versions share at least one of them.</summary>
    public IEnumerable<string> GetKeys()
    {
        if (Guid is not null)
            yield return "guid " + Guid;
        if (Link is not null)
            yield return "link " + Link;
        if (Date is not { } date)
            yield break;
        yield return $"title {date.UtcTicks} {Title}";
        if (Text is not null)
            yield return $"text {date.UtcTicks} {Text}";
    }

    // The scheme and tracking parameters may change. A fragment stays, because it may distinguish items on the same
    // page.
    private static string ToKey(string text) =>
        WebAddress.Resolve(text) is { } address ? WebAddress.ToCanonical(address) + address.Fragment : text;

    private static string Hash(string text) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)).AsSpan(0, 6));
}
