using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Agency;

/// <summary>Fills in headline, standfirst and body where an agency's item lacks them.</summary>
internal static partial class AgencyText
{
    private const int MaxHeadlineLength = 120;
    private const int MaxDescriptions = 10;

    /// <summary>
    /// Makes a headline of the heading above the text, or of the first sentence; null if there is no text.
    /// </summary>
    public static string? CreateHeadline(string? body, string? summary)
    {
        if (
            body is not null
            && Heading().Match(body) is { Success: true } heading
            && HtmlCleaner.ExtractText(heading.Groups["text"].Value) is { Length: > 0 and <= MaxHeadlineLength } title
        )
            return title;
        var text = PlainText.ToLine(HtmlCleaner.ExtractText(body) ?? summary);
        if (text is not null)
            text = Dateline().Replace(text, "").TrimStart('-', '–', '•', ' ');
        return text?.Any(char.IsLetterOrDigit) != true
            ? null
            : PlainText.Truncate(
                FirstSentence().Match(text) is { Success: true } sentence ? sentence.Value.TrimEnd('.', ' ') : text,
                MaxHeadlineLength
            );
    }

    /// <summary>
    /// Makes an article of a single picture or video. Its caption becomes the body, and is removed from the picture or
    /// video so that it does not appear twice.
    /// </summary>
    public static ArticleDraft WithCaptionAsBody(ArticleDraft draft, string? caption)
    {
        var body = PictureCreditParser.SplitCaption(caption).Caption ?? caption;
        return draft with
        {
            // Pictures often have their number in place of a headline.
            Headline =
                draft.Headline is { } title && (title.Length < 6 || !title.All(char.IsAsciiDigit))
                    ? title
                    : CreateHeadline(null, body) ?? draft.Headline,
            Standfirst = null,
            Body = body is null ? null : HtmlCleaner.TextToHtml(body),
            Pictures =
            [
                .. draft.Pictures.Select(picture =>
                    picture.Caption is { } ownCaption && body?.Contains(ownCaption, StringComparison.Ordinal) == true
                        ? picture with
                        {
                            Caption = null,
                        }
                        : picture
                ),
            ],
            Videos =
            [
                .. draft.Videos.Select(video =>
                    video.Caption is { } ownCaption && caption?.Contains(ownCaption, StringComparison.Ordinal) == true
                        ? video with
                        {
                            Caption = null,
                        }
                        : video
                ),
            ],
        };
    }

    /// <summary>Lists the descriptions of an item that are neither its standfirst nor in its text.</summary>
    public static ArticleDraft ListDescriptions(ArticleDraft draft, IEnumerable<string?> descriptions) =>
        descriptions
            .Take(MaxDescriptions)
            .Select(description => HtmlCleaner.ExtractText(description))
            .Where(text => text is not null && text != draft.Standfirst && text != draft.Headline)
            .Where(text => draft.Body is null || ChooseStandfirst(draft.Body, text) is not null)
            .Aggregate(draft, (listed, text) => listed.AddRemoval("the further description", text));

    /// <summary>The summary as standfirst; null if the body already contains it.</summary>
    public static string? ChooseStandfirst(string? body, string? summary) =>
        body is null
        || summary is null
        || PlainText
            .ToLine(HtmlCleaner.ExtractText(body))
            ?.Contains(summary.TrimEnd('.', '…', ' '), StringComparison.Ordinal) == true
            ? null
            : summary;

    /// <summary>
    /// HTML from a text whose media type does not say whether it is markup. Text straight in the body counts as text.
    /// </summary>
    public static string ToHtml(string text) =>
        MarkupTag().IsMatch(text) ? EmptyElement().Replace(text, "<${name}></${name}>") : HtmlCleaner.TextToHtml(text);

    // XHTML may write "<title />". In HTML all that follows would belong to the title.
    [GeneratedRegex(
        @"<(?<name>title|script|style|textarea|iframe)\b[^<>]{0,500}/>",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex EmptyElement();

    [GeneratedRegex(
        @"^\s*(?:<(?:div|section|article|body)\b[^<>]{0,300}>\s*){0,5}<h[1-3]\b[^<>]{0,300}>"
            + @"(?<text>.{1,1000}?)</h[1-3]>",
        RegexOptions.IgnoreCase | RegexOptions.Singleline,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Heading();

    // "GENEVA, 3 May (AFP) - "
    [GeneratedRegex(@"^[^.!?]{2,80}?\([^)]{2,40}\)\s?[-–—:_]{1,2}\s", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Dateline();

    [GeneratedRegex(
        @"<(?:p|br|div|h[1-6]|ul|ol|table|b|i|em|strong|a)\b[^<>]*>|&lt;/?(?:p|br|div)\b",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex MarkupTag();

    // The points of "U.S." end no sentence.
    [GeneratedRegex(@"^.{15,}?(?<!\b\p{Lu})[.!?…。](?=\s|$)", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex FirstSentence();
}
