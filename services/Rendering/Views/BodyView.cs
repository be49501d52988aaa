using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Charts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Site;
using Broadsheet.Site.Languages;
using Broadsheet.Text.Charts;

namespace Broadsheet.Rendering.Views;

/// <summary>
/// Prepares a sanitised body for the page. Pictures are replaced with the site's own copies, or removed if there are
/// none. Tables and preformatted text scroll in their own box, which the keyboard can reach. The parser skips quoted
/// attributes, because a title may contain <c>&lt;img</c>.
/// </summary>
internal static partial class BodyView
{
    // Characters that a reader reads in a minute: some 230 words, or 400 signs of Chinese and Japanese.
    private const int LettersInMinute = 1_300;
    private const int SignsInMinute = 400;

    /// <summary>
    /// Prepares a body. Blocks that are wholly in the other direction of writing than <paramref name="language"/> get
    /// their own, so that full stops stand on the right side. Cells with a number are marked. With <paramref
    /// name="embeds"/>, links that stand for something embedded become cards.
    /// </summary>
    public static SafeHtml Render(
        string body,
        UiStrings strings,
        IReadOnlyList<Picture> pictures,
        string language = "en",
        EmbedView? embeds = null
    )
    {
        body = FigureView.ForPage(Paywall.RemoveMarker(body), pictures, strings);
        var isRightToLeft = TextDirection.Direction(language) == "rtl";
        var mayTurn = isRightToLeft || body.AsSpan().ContainsAnyInRange('\u0590', '\u08ff');
        var hasRemovedPicture = false;
        var tableBox = SafeHtml
            .Format($"<div class=\"wide\" role=\"region\" tabindex=\"0\" aria-label=\"{strings.Table}\">")
            .ToString();
        var result = new StringBuilder(body.Length + 512);
        var position = 0;
        var isInQuote = false;
        Embed? quotedPost = null;
        var isInLink = false;
        Picture? animation = null;
        while (body.IndexOf('<', position) is var open and >= 0)
        {
            result.Append(body, position, open - position);
            var end = EndOfTag(body, open);
            var name = NameOfTag(body, open);
            if (embeds is not null && name is "p" && embeds.ReplaceParagraph(body, end) is { } embedded)
            {
                result.Append(embedded.Card.ToString());
                position = embedded.End;
                continue;
            }
            if (body.AsSpan(open).StartsWith(ChartMarkup.Start))
            {
                position = FindEndOfTable(body, open);
                var chart = ChartView.Render(body[open..position], RenderTable, language, strings);
                result.Append(chart.ToString());
                continue;
            }
            switch (name)
            {
                case "img":
                    var picture = PictureView.FindForTag(body[open..end], pictures);
                    hasRemovedPicture |= picture is null;
                    if (picture is null)
                        break;
                    result.Append(AnimationView.Render(picture, PicturePlacement.Text, picture.Alt).ToString());
                    if (picture.IsAnimated is true)
                        animation = picture;
                    break;
                case "pre":
                    result.Append("<pre tabindex=\"0\"").Append(body, open + 4, end - open - 4);
                    break;
                case "table":
                    result.Append(tableBox).Append(body, open, end - open);
                    break;
                case "/table":
                    result.Append(body, open, end - open).Append("</div>");
                    break;
                // A quoted post ends with a link to it, or the quotation names its address.
                case "blockquote" when embeds is not null:
                    (isInQuote, quotedPost) = (true, FindPost(body[open..end]));
                    result.Append(body, open, end - open);
                    break;
                case "a" when isInQuote:
                    quotedPost = FindPost(body[open..end]) ?? quotedPost;
                    result.Append(body, open, end - open);
                    break;
                case "/blockquote" when isInQuote:
                    if (quotedPost is not null)
                        result.Append(embeds!.Button(quotedPost).ToString());
                    result.Append(body, open, end - open);
                    isInQuote = false;
                    break;
                case "td" when IsNumber(body, end):
                    result.Append("<td class=\"number\"").Append(body, open + 3, end - open - 3);
                    break;
                case "p"
                or "li"
                or "td"
                or "th"
                or "h2"
                or "h3"
                or "h4"
                or "figcaption"
                or "caption"
                or "dt"
                or "dd"
                or "summary"
                    when mayTurn
                        && !body.AsSpan(open, end - open).Contains(" dir=", StringComparison.Ordinal)
                        && IsInOtherDirection(body, end, isRightToLeft):
                    result
                        .Append(body, open, name.Length + 1)
                        .Append(isRightToLeft ? " dir=\"ltr\"" : " dir=\"rtl\"")
                        .Append(body, open + name.Length + 1, end - open - name.Length - 1);
                    break;
                default:
                    result.Append(body, open, end - open);
                    break;
            }
            // A link must not contain a control, so the checkbox waits for its end.
            isInLink = name is "a" || (isInLink && name is not "/a");
            if (animation is not null && !isInLink)
            {
                result.Append(AnimationView.RenderPause(animation, strings).ToString());
                animation = null;
            }
            position = end;
        }
        var html = result.Append(body, position, body.Length - position).ToString();
        // Removes elements that contained only a removed picture: a link without text is worse than none.
        return SafeHtml.FromTrusted(hasRemovedPicture ? Empty().Replace(Empty().Replace(html, ""), "") : html);

        SafeHtml RenderTable(string table) => Render(table, strings, pictures, language);
    }

    // Struck words would read as valid ones, and the figures of a chart are no sentence.
    private static int SkipInExcerpt(string body, int open)
    {
        if (body.AsSpan(open).StartsWith(ChartMarkup.Start))
            return FindEndOfTable(body, open);
        var name = NameOfTag(body, open);
        var close = name is "s" or "del" ? body.IndexOf($"</{name}>", open, StringComparison.Ordinal) : -1;
        return EndOfTag(body, Math.Max(open, close));
    }

    private static int FindEndOfTable(string body, int start) =>
        body.IndexOf("</table>", start, StringComparison.Ordinal) is >= 0 and var end
            ? end + "</table>".Length
            : body.Length;

    /// <summary>
    /// Makes links to the site's own pages relative, so that readers of a mirror stay on it: they may be unable to
    /// reach the main address.
    /// </summary>
    public static string WithRelativeLinks(string body, SiteOptions site)
    {
        var link = $"<a href=\"{site.AddressOf("/")}";
        // A link that begins with two slashes would lead to another site.
        return body.Contains(link + "/", StringComparison.Ordinal)
            ? body
            : body.Replace(link, "<a href=\"/", StringComparison.Ordinal);
    }

    private static Embed? FindPost(string tag) =>
        Address().Match(tag) is { Success: true } match
        && Embed.Find(WebUtility.HtmlDecode(match.Groups[1].Value)) is { IsPost: true } post
            ? post
            : null;

    /// <summary>Minutes that reading the text takes; 0 if it is less than half a minute.</summary>
    public static int CountReadingMinutes(string body)
    {
        var (letters, signs) = (0, 0);
        for (var index = 0; index < body.Length; index++)
            if (body[index] == '<')
                index = EndOfTag(body, index) - 1;
            else if (body[index] is >= '\u3040' and <= '\u9fff')
                signs++;
            else
                letters++;
        return (int)Math.Round((double)letters / LettersInMinute + (double)signs / SignsInMinute);
    }

    // Whether the block that begins here has letters, and only such of the other direction.
    private static bool IsInOtherDirection(string body, int start, bool isRightToLeft)
    {
        var hasOther = false;
        for (var index = start; index < body.Length; index++)
        {
            var character = body[index];
            if (character == '<')
            {
                if (
                    NameOfTag(body, index)
                    is "/p"
                        or "/li"
                        or "/td"
                        or "/th"
                        or "/h2"
                        or "/h3"
                        or "/h4"
                        or "/figcaption"
                        or "/caption"
                        or "/dt"
                        or "/dd"
                        or "/summary"
                )
                    break;
                index = EndOfTag(body, index) - 1;
            }
            else if (character == '&')
                index = body.IndexOf(';', index) is var end and > 0 ? end : index;
            else if (char.IsLetter(character))
            {
                if (TextDirection.IsRightToLeft(character) == isRightToLeft)
                    return false;
                hasOther = true;
            }
        }
        return hasOther;
    }

    // A cell with digits, and nothing else but signs and a unit of up to three letters.
    private static bool IsNumber(string body, int start)
    {
        var end = body.IndexOf('<', start);
        var text = end < 0 ? default : body.AsSpan(start, end - start);
        var (digits, letters) = (0, 0);
        foreach (var character in text)
            if (char.IsDigit(character))
                digits++;
            else if (char.IsLetter(character))
                letters++;
        return digits > 0 && letters <= 3 && text.Length < 24;
    }

    /// <summary>The plain text, cut between words to at most <paramref name="length"/> characters.</summary>
    public static string Excerpt(string body, int length)
    {
        var text = new StringBuilder();
        var position = 0;
        // Entities and white space count but are not text, so more is read than needed.
        while (position < body.Length && text.Length < length * 2)
        {
            var open = body.IndexOf('<', position) is var found and >= 0 ? found : body.Length;
            text.Append(body, position, Math.Min(open - position, length * 2));
            position = open < body.Length ? SkipInExcerpt(body, open) : open;
            if (
                open < body.Length
                && NameOfTag(body, open)
                    is "/p"
                        or "/h2"
                        or "/h3"
                        or "/h4"
                        or "/li"
                        or "br"
                        or "/td"
                        or "/th"
                        or "/caption"
            )
                text.Append(' ');
        }
        var plainText = string.Join(
            ' ',
            WebUtility.HtmlDecode(text.ToString()).Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)
        );
        return Truncate(plainText, length);
    }

    /// <summary>
    /// Cuts the text between words to at most <paramref name="length"/> characters, with an ellipsis.
    /// </summary>
    public static string Truncate(string text, int length)
    {
        if (text.Length <= length)
            return text;
        var space = text.LastIndexOf(' ', length - 1, length / 3);
        var end =
            space > 0 ? space
            : char.IsLowSurrogate(text[length - 1]) ? length - 2
            : length - 1;
        return text[..end].TrimEnd() + "…";
    }

    // As in the HTML standard's tokeniser: a tag ends at the first '>' outside a quoted attribute value.
    private static int EndOfTag(string body, int open)
    {
        var quote = '\0';
        for (var index = open + 1; index < body.Length; index++)
        {
            var character = body[index];
            if (quote != '\0')
                quote = character == quote ? '\0' : quote;
            else if (character is '"' or '\'')
                quote = character;
            else if (character == '>')
                return index + 1;
        }
        return body.Length;
    }

    private static string NameOfTag(string body, int open)
    {
        var end = open + 1;
        while (end < body.Length && (char.IsAsciiLetterOrDigit(body[end]) || (end == open + 1 && body[end] == '/')))
            end++;
        return body[(open + 1)..end].ToLowerInvariant();
    }

    [GeneratedRegex(@"<(figure|p|a|li)\b[^<>]*>\s*</\1>", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Empty();

    [GeneratedRegex(" (?:href|cite)=\"([^\"]*)\"", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Address();
}
