using System.Globalization;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Formats.Archives.Ghost;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Feeds;

/// <summary>
/// Corrects the items of a feed where blog software left them without a title, in the wrong language, or with
/// placeholders instead of authors and topics.
/// </summary>
internal static partial class FeedItemCleaner
{
    private const int MaxReasons = 100;

    // Longer ones are no headlines, and no article may have them.
    private const int MaxHeadline = 500;

    // Shorter texts may hold more names than words.
    private const int MinLanguageSample = 150;

    /// <summary>Corrects all items, and replaces those that have nothing to show by a reason in Dropped.</summary>
    /// <param name="feed">The feed as it was read.</param>
    /// <param name="feedName">Begins the titles of pictures and recordings that have no words at all.</param>
    public static ParsedFeed Clean(ParsedFeed feed, string feedName)
    {
        var drafts = new List<ArticleDraft>(feed.Items.Count);
        var dropped = new List<string>();
        foreach (var (index, draft) in feed.Items.Index())
        {
            ReadingBudget.ThrowIfExceeded();
            if (draft.Status == ArticleStatus.Withdrawn)
            {
                drafts.Add(draft);
                continue;
            }
            var headline = string.IsNullOrEmpty(draft.Headline) ? CreateHeadline(draft, feedName) : draft.Headline;
            var isText = headline?.Length > MaxHeadline;
            if (headline is not null || draft.Address is not null)
                drafts.Add(
                    RemovePlaceholders(draft) with
                    {
                        // Notes of social networks have their whole text in the title.
                        Headline = isText ? PlainText.Truncate(headline!, 100) : headline,
                        Body =
                            isText && draft.Body is null ? HtmlCleaner.TextToHtml(headline!)
                            // The id of such an item is made of its text, which must not change.
                            : draft is { Guid: null, Address: null } ? draft.Body
                            : GhostCards.ConvertInFeed(draft.Body),
                        Language = CorrectLanguage(draft),
                    }
                );
            else if (dropped.Count < MaxReasons)
                dropped.Add($"Item {index + 1} has neither a title, a text, a link nor a picture, video or recording.");
        }
        return feed with { Items = drafts, Dropped = [.. dropped, .. feed.Dropped] };
    }

    // Programs declare English until somebody changes it. The article would stand in the wrong edition.
    private static string? CorrectLanguage(ArticleDraft draft)
    {
        if (draft.Language?.StartsWith("en", StringComparison.OrdinalIgnoreCase) != true)
            return draft.Language;
        var text =
            $"{draft.Headline}\n{HtmlCleaner.ExtractText(WhiteSpace.TakeStart(draft.Body, FeedReader.MaxShortText))}";
        return text.Length >= MinLanguageSample && LanguageDetector.Detect(text) is { } found and not "en"
            ? found
            : draft.Language;
    }

    // Blog software names an account where no author is set, and a default where there is no category.
    private static ArticleDraft RemovePlaceholders(ArticleDraft draft)
    {
        var authors = draft.Bylines.ToLookup(NoAuthor().IsMatch);
        var topics = draft.Topics.ToLookup(NoTopic().IsMatch);
        return authors[true].Concat(topics[true]).ToList() is [_, ..] removed
            ? draft.AddRemoval("placeholders among authors and topics:", string.Join(", ", removed)) with
            {
                Bylines = [.. authors[false]],
                Topics = [.. topics[false]],
            }
            : draft;
    }

    // Short notes often have no title: their first words become the headline. A picture or recording without a word is
    // called by its own title, else by the feed and the day.
    private static string? CreateHeadline(ArticleDraft draft, string feedName)
    {
        string?[] texts =
        [
            HtmlCleaner.ExtractText(draft.Body),
            draft.Standfirst,
            .. draft.Audio.Select(audio => audio.Title),
            .. draft.Videos.SelectMany(video => new[] { video.Title, video.Caption }),
            .. draft.Pictures.SelectMany(picture => new[] { picture.Caption, picture.Alt }),
            FindImageText(draft.Body),
        ];
        if (texts.FirstOrDefault(text => text?.Any(char.IsLetterOrDigit) == true) is { } found)
            return PlainText.Truncate(found, 100);
        var hasMedia =
            draft.Audio.Count + draft.Videos.Count + draft.Pictures.Count > 0
            || draft.Body?.Contains("<img", StringComparison.OrdinalIgnoreCase) == true;
        if (!hasMedia)
            return null;
        return (draft.FirstPublished ?? draft.Updated) is { } date
            ? string.Create(CultureInfo.InvariantCulture, $"{feedName}, {date:yyyy-MM-dd}")
            : feedName;
    }

    private static string? FindImageText(string? html) =>
        html?.Contains("<img", StringComparison.OrdinalIgnoreCase) == true
        && HtmlCleaner.Parse(html) is { Ok: true, Value: var tree }
            ? tree.QuerySelectorAll("img")
                .Select(image => PlainText.ToLine(image.GetAttribute("alt") ?? image.GetAttribute("title")))
                .FirstOrDefault(text => text is not null)
            : null;

    [GeneratedRegex(
        @"^(?:(?:wp)?admin(?:istrator)?|root|user|webmaster|super\s?user|guest|author|unknown|unbekannt|anonymous"
            + @"|anonyme?|anónimo|n/a|none|null|no-?reply|https?:.*)$",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    internal static partial Regex NoAuthor();

    // Names that blog software gives to articles without a category, and ids and URLs for programs.
    [GeneratedRegex(
        @"^(?:uncategori[sz]ed|non\sclass[ée]e?|sin\scategor[íi]a|sem\scategoria|senza\scategoria|geen\scategorie"
            + @"|bez\skategorii|без\sрубрики|nezařazené|genel|kategorisiz|okategoriserade|ukategorisert"
            + @"|ikke\skategoriseret|未分[类類]|미분류|غير\sمصنف|دسته‌بندی\sنشده|\d{5,}|https?:.*)$",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    internal static partial Regex NoTopic();
}
