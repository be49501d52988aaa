using System.Globalization;
using System.Text;

namespace Broadsheet.Social.Networks;

/// <summary>Writes the text of a post within a network's limit.</summary>
internal sealed class PostText(SocialNetwork network, int maxLength)
{
    private const int MastodonLinkLength = 23;
    private const int BlueskyMaxBytes = 3_000;
    private const int LongestWord = 30;
    private const char WordJoiner = '\u2060';

    /// <summary>A writer that leaves room for a content warning.</summary>
    public PostText LeaveRoomFor(ContentWarning? warning) =>
        new(network, maxLength - new StringInfo(warning?.Text ?? "").LengthInTextElements);

    /// <summary>Shortens the standfirst first, and the link never. A note keeps a third of the room.</summary>
    public string Compose(SocialBrief brief, string? ownText, string link)
    {
        const int Sponsor = 0;
        const int Note = 1;
        const int Headline = 2;
        const int Standfirst = 3;
        string?[] parts =
        [
            brief.SponsorLabel,
            string.Join('\n', brief.Notes),
            ownText ?? brief.Headline,
            ownText is null ? brief.Standfirst : null,
            link,
        ];
        Reduce(parts, Standfirst, 0);
        Reduce(parts, Note, maxLength / 3);
        Reduce(parts, Sponsor, maxLength / 6);
        Reduce(parts, Headline, 0);
        Reduce(parts, Note, 0);
        return Join(parts);
    }

    public bool Fits(params string?[] parts)
    {
        var text = Join(parts);
        if (network == SocialNetwork.Telegram)
            return text.EnumerateRunes().Count() <= maxLength;
        var length = new StringInfo(text).LengthInTextElements;
        if (network == SocialNetwork.Bluesky)
            return length <= maxLength && Encoding.UTF8.GetByteCount(text) <= BlueskyMaxBytes;
        // A long link counts in full, because Mastodon does not recognise every domain.
        return length + text.Split().Where(IsLink).Sum(link => Math.Max(MastodonLinkLength - link.Length, 0))
            <= maxLength;
    }

    public static bool IsLink(string word) =>
        Uri.TryCreate(word, UriKind.Absolute, out var url) && url.Scheme is "https" or "http";

    /// <summary>Cuts a text to a number of graphemes, at the end of a word if one is near.</summary>
    public static string Shorten(string text, int length)
    {
        var graphemes = new StringInfo(text);
        if (graphemes.LengthInTextElements <= length)
            return text;
        if (length < 2)
            return "";
        var start = graphemes.SubstringByTextElements(0, length - 1);
        var lastWord = start.Split()[^1];
        if (lastWord.Length < LongestWord || IsLink(lastWord))
            start = start[..^lastWord.Length].TrimEnd();
        return start == "" ? "" : start + "…";
    }

    private void Reduce(string?[] parts, int index, int shortest)
    {
        if (parts[index] is not { } whole || Fits(parts))
            return;
        var longest = maxLength;
        while (shortest < longest)
        {
            var middle = (shortest + longest + 1) / 2;
            parts[index] = Shorten(whole, middle);
            if (Fits(parts))
                shortest = middle;
            else
                longest = middle - 1;
        }
        parts[index] = Shorten(whole, shortest);
    }

    // Bluesky has mentions only where the sender marks them.
    private string Join(string?[] parts)
    {
        var text = string.Join("\n\n", parts.Where(part => !string.IsNullOrEmpty(part)));
        return network == SocialNetwork.Bluesky ? text : BreakMentions(text);
    }

    // An invisible character after the @ keeps a stranger with that name from being notified.
    private static string BreakMentions(string text)
    {
        var result = new StringBuilder();
        var wordStart = 0;
        for (var index = 0; index < text.Length; index++)
        {
            result.Append(text[index]);
            if (char.IsWhiteSpace(text[index]))
                wordStart = index + 1;
            var isInAddress = index > 0 && char.IsAsciiLetterOrDigit(text[index - 1]);
            if (text[index] == '@' && !isInAddress && !IsLink(text[wordStart..index]))
                result.Append(WordJoiner);
        }
        return result.ToString();
    }
}
