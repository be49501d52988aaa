using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Storage.Copies;

namespace Broadsheet.Storage.Articles;

/// <summary>Tells differences that matter to readers from those that do not.</summary>
internal static partial class ArticleComparison
{
    /// <summary>Whether pages would be equal. Lists have no value equality, so the JSON is compared.</summary>
    public static bool HasSameContent(Article a, Article b) =>
        SerializeContent(a).AsSpan().SequenceEqual(SerializeContent(b));

    /// <summary>
    /// The stored article with the marks of decorative pictures from one with the same content. Pages do not tell an
    /// empty <c>alt</c> from a missing one, so the marks are stored without a new version.
    /// </summary>
    public static Article TakeDecorationMarks(Article stored, Article sent) =>
        stored.Body == sent.Body && stored.Pictures.SequenceEqual(sent.Pictures)
            ? stored
            : stored with
            {
                Body = sent.Body,
                Pictures = sent.Pictures,
            };

    /// <summary>
    /// Whether the source's own text and pictures are equal. Other sources and our local picture copies are ignored,
    /// and so are the queries of URLs: many servers write a new token into them for each request.
    /// </summary>
    public static bool HasSameSourceContent(Article before, Article after, bool isRedated)
    {
        if (after.RestrictedTo is null || (after.RestrictedTo is [] && before.RestrictedTo is null))
            after = after with { RestrictedTo = before.RestrictedTo };
        // Spaces and emphasis depend on our cleaner too, so they count only if the source dates the copy as changed.
        if (!isRedated && GetLetters(before) == GetLetters(after))
            after = after with { Headline = before.Headline, Standfirst = before.Standfirst, Body = before.Body };
        return RemoveQueries(SerializeContent(RemoveAdditions(before)))
            == RemoveQueries(SerializeContent(RemoveAdditions(after)));
    }

    /// <summary>
    /// Whether readers read, see and hear the same, so that a translation is still right. Markup, filing, crops and the
    /// site's own copies and conversions do not count.
    /// </summary>
    public static bool SaysTheSame(Article a, Article b) =>
        CopySimilarity.HaveSameWords(a, b)
        && !ArticleMerge.IsPictureReplaced(a, b)
        && SerializeMessage(a) == SerializeMessage(b);

    /// <summary>
    /// Whether a change is only housekeeping: filing, access, layout, metadata, and the site's own copies of files.
    /// Readers would look in vain for news in it.
    /// </summary>
    public static bool IsHousekeeping(Article before, Article after) =>
        (after.Urgency != 1 || before.Urgency == 1)
        && !ArticleMerge.IsPictureReplaced(before, after)
        && HasSameContent(SelectStory(before), SelectStory(after));

    /// <summary>Whether a source gives a copy a time of change of its own, later than a known one.</summary>
    public static bool IsRedated(Article copy, DateTimeOffset known) =>
        copy.Updated > known && copy.Updated > copy.FirstPublished;

    private static Article SelectStory(Article article)
    {
        var own = LocalPictures.RemoveFrom(Playbacks.Set(article, _ => null));
        return new()
        {
            Id = own.Id,
            Status = own.Status,
            Kill = own.Kill,
            Embargo = own.Embargo,
            FirstPublished = own.FirstPublished,
            Updated = default,
            Language = "",
            Section = [],
            Source = new() { Id = null, Name = "" },
            Headline = own.Headline,
            Standfirst = own.Standfirst,
            KeyPoints = own.KeyPoints,
            Bylines = own.Bylines,
            Dateline = own.Dateline,
            SponsoredBy = own.SponsoredBy,
            Body = Paywall.RemoveMarker(own.Body).Replace("\n", "", StringComparison.Ordinal),
            Pictures = [.. own.Pictures.Where(picture => !EmptyLead.Matches(picture))],
            Videos = own.Videos,
            Audio = own.Audio,
            LiveEnded = own.LiveEnded,
            Notes = own.Notes,
        };
    }

    private static string SerializeMessage(Article article)
    {
        var own = LocalPictures.RemoveFrom(article);
        var message = new
        {
            own.KeyPoints,
            own.Dateline,
            own.SponsoredBy,
            own.MetaTitle,
            own.MetaDescription,
            Bylines = own.Bylines.Select(byline => byline.Name),
            SharePicture = own.SharePicture?.MediaId,
            InText = Reference().Matches(own.Body).Select(reference => reference.Value),
            Pictures = own
                .Pictures.Where(picture => !EmptyLead.Matches(picture))
                .Select(picture =>
                    new[] { picture.Address ?? picture.MediaId, picture.Caption, picture.Credit, picture.Alt ?? "" }
                ),
            Videos = own.Videos.Select(video => new
            {
                File = video.MediaId ?? video.Address,
                video.Title,
                video.Caption,
                video.Credit,
                video.Poster,
                video.Captions,
            }),
            Audio = own.Audio.Select(file =>
                new[] { file.MediaId ?? file.Address, file.Title, file.Caption, file.Credit }
            ),
        };
        return JsonSerializer.Serialize(message, JsonDefaults.Options);
    }

    // Pictures, their descriptions, and the targets of links, which may be embeds or documents.
    [GeneratedRegex(" (?:src|alt|href)=\"[^\"]+\"", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Reference();

    private static string GetLetters(Article article) =>
        Spacing().Replace($"{article.Headline}|{article.Standfirst}|{BodyPictures.AddEmptyAlts(article.Body)}", "");

    // Earlier releases wrote a line break at the start of an emphasis as the text "br>".
    [GeneratedRegex(@"\s|&nbsp;|<br>|br&gt;|</?(?:em|strong)>", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Spacing();

    private static string RemoveQueries(byte[] json) => AddressQuery().Replace(Encoding.UTF8.GetString(json), "");

    private static Article RemoveAdditions(Article article) =>
        LocalPictures.RemoveFrom(article) with
        {
            Embargo = null,
            Expires = null,
            AlsoFrom = [],
            AlsoAs = [],
            FormerUrls = null,
            RelatedIds = null,
            Alert = null,
            // A site that moves has not changed its articles.
            Source = article.Source with
            {
                Address = null,
            },
        };

    private static byte[] SerializeContent(Article article) =>
        JsonSerializer.SerializeToUtf8Bytes(
            article with
            {
                Version = 0,
                Body = BodyPictures.AddEmptyAlts(article.Body),
                Pictures =
                [
                    .. article.Pictures.Select(picture => picture.Alt is "" ? picture with { Alt = null } : picture),
                ],
                Path = null,
                Edition = null,
                SectionPath = null,
                Documents = null,
                TableIds = null,
                Updated = default,
                Refiled = null,
                Names = [],
                Source = article.Source with { Id = null },
            },
            JsonDefaults.Options
        );

    // In JSON, an ampersand may be written as \u0026.
    [GeneratedRegex(
        @"(?<=https?://[^""\\\s?<>]{1,2000})\?(?:[^""\\\s<>]|\\u[0-9a-fA-F]{4})*",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex AddressQuery();
}
