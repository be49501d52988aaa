using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Archives;

/// <summary>The steps that the posts of all formats share.</summary>
internal static partial class PostAssembler
{
    private const int MaxHeadline = 500;
    private const int ShortHeadline = 100;
    private const int LanguageSample = 400;
    private const int MinLanguageSample = 30;

    /// <summary>Applies the time of a scheduled post. One that was overdue at the export was never public.</summary>
    public static void Schedule(DateTimeOffset? time, DateTimeOffset? exported, PostReport report)
    {
        if (time is null)
            report.Hold(ArchiveState.Draft, new Finding("import.undated", "It is scheduled, but has no date."));
        else if (exported - time > TimeSpan.FromDays(1))
            report.Hold(
                ArchiveState.Review,
                new Finding("import.missedSchedule", "It missed its schedule at the old site, and was never published.")
            );
        else
            report.Schedule();
    }

    /// <summary>Adds the body. If converting it takes too long, the post goes to review as it was written.</summary>
    /// <param name="draft">The post, with its unconverted body.</param>
    /// <param name="convert">Converts the post's texts.</param>
    /// <param name="findOriginal">Gives the original of a picture, by its URL and tag; null if it is unknown.</param>
    /// <param name="report">Receives the findings.</param>
    public static ArticleDraft ConvertBody(
        ArticleDraft draft,
        Func<ArticleDraft, ArticleDraft> convert,
        Func<Uri, string, ArchiveAttachment?> findOriginal,
        PostReport report
    )
    {
        try
        {
            return ResolveMedia(convert(draft), findOriginal, report);
        }
        catch (RegexMatchTimeoutException)
        {
            report.Hold(
                ArchiveState.Review,
                new Finding("import.complex", "Its markup was too complex to check for closed text.")
            );
            return draft;
        }
    }

    /// <summary>Makes the entry, with a headline and the language of its text.</summary>
    public static ArchivePost Finish(string id, ArticleDraft draft, PostReport report)
    {
        var start = ArchiveHtml.ExtractStart(draft.Body ?? "", LanguageSample);
        var headline = draft.Headline;
        if (headline is null)
        {
            // Reports show headlines, so closed text must not become one.
            headline =
                report.IsPublic && draft.RestrictedTo is null
                    ? PlainText.ToLine(start ?? draft.Standfirst, ShortHeadline)
                    : null;
            report.Warn(
                "no title",
                headline is null
                    ? new Finding("import.noTitle", "It has no title.")
                    : new Finding("import.firstWords", "Its first words became its headline.")
            );
        }
        else if (headline.Length > MaxHeadline)
        {
            draft = draft with { Body = HtmlCleaner.ToParagraph(headline) + draft.Body };
            headline = PlainText.Truncate(headline, ShortHeadline);
            report.Warn(
                "long title",
                new Finding("import.longTitle", "Its title is too long for a headline, and became the first paragraph.")
            );
        }
        return new ArchivePost
        {
            Id = id,
            State = report.State,
            Cause = report.Cause,
            WithheldHtml = report.WithheldHtml,
            Notes = report.Notes,
            UnknownNames = report.UnknownNames,
            MissingAttachments = report.MissingAttachments,
            Draft = draft with
            {
                Headline = headline ?? "Untitled",
                Slug = draft.Slug?.Any(char.IsLetterOrDigit) == true ? draft.Slug : null,
                Language = CorrectLanguage(draft.Language, $"{draft.Headline}\n{start}"),
                Doubts = report.Cause is { } cause ? [cause.ToString()] : [],
            },
        };
    }

    /// <summary>The lead picture. A credit at the end of the caption counts if there is no other.</summary>
    public static Picture ToPicture(string url, string? caption, string? credit, string? alt)
    {
        if (credit is null && PictureCreditParser.SplitCaption(caption, out var isMarked) is var parts && isMarked)
            (caption, credit) = parts;
        return new Picture
        {
            Address = url,
            Caption = caption,
            Credit = credit,
            Alt = alt,
        };
    }

    // Both systems declare English until somebody changes it, and know one language for a whole site.
    private static string? CorrectLanguage(string? declared, string text) =>
        declared?.StartsWith("en", StringComparison.OrdinalIgnoreCase) == true
        && text.Length >= (text.Any(letter => letter > '\u036F' && char.IsLetter(letter)) ? MinLanguageSample : 200)
        && LanguageDetector.Detect(text) is { } found and not "en"
            ? found
            : declared;

    // Each player becomes one of the article's videos or recordings, and keeps its place: see PlacedRecordings.
    private static ArticleDraft ResolveMedia(
        ArticleDraft draft,
        Func<Uri, string, ArchiveAttachment?> findOriginal,
        PostReport report
    )
    {
        var (videos, audio) = (draft.Videos.ToList(), draft.Audio.ToList());
        var body = MediaTag()
            .Replace(draft.Body ?? "", match => match.Groups["player"].Success ? ReplacePlayer(match)
                : match.Groups["chart"].Success
                    ? $"<p>{ArchiveHtml.Link($"https://flo.uri.sh/{match.Groups["chart"].Value}/embed")}</p>"
                        + $"{match.Value}"
                : match.Groups["script"].Success ? ReportScript(match.Value)
                : ReplaceImage(match.Value));
        return draft with { Body = body, Videos = videos, Audio = audio };

        Uri? FindUrl(string tag, string name) =>
            WebAddress.Resolve(ArchiveHtml.FindAttribute(tag, name), draft.BodyBase);

        string ReportScript(string tag)
        {
            var url = FindUrl(tag, "src");
            if (url is { Host: "datawrapper.dwcdn.net", Segments: [_, _, .., "embed.js"] })
                return $"<p>{ArchiveHtml.Link(new Uri(url, "./").AbsoluteUri)}</p>{tag}";
            // Such a script only turns the element before it into a post or a chart, which a card does here.
            if (
                url?.Host
                is "platform.twitter.com"
                    or "platform.x.com"
                    or "www.instagram.com"
                    or "platform.instagram.com"
                    or "www.tiktok.com"
                    or "embed.bsky.app"
                    or "public.flourish.studio"
            )
                report.Mention(
                    "scripts of posts",
                    new Finding(
                        "import.embedScript",
                        "A quoted post or a chart loads only after a click, without its script."
                    )
                );
            else
                report.Lose(
                    "scripts and forms",
                    tag[1] is 'f' or 'F' ? new Finding("import.form", "A form in its text does not move.")
                        : url is null ? new Finding("import.script", "A script in its text does not move.")
                        : new Finding(
                            "import.outsideScript",
                            $"A script from {url.Host} does not move. If it drew a chart, embed that by its URL."
                        )
                );
            return tag;
        }

        string ReplaceImage(string tag) =>
            (FindUrl(tag, "data-src") ?? FindUrl(tag, "src")) is { } url && findOriginal(url, tag) is { } original
                ? ArchiveHtml.Image(original.Url, ArchiveHtml.FindAttribute(tag, "alt") ?? original.Alt)
                : tag;

        string ReplacePlayer(Match match)
        {
            if (FindUrl(match.Value, "src")?.AbsoluteUri is not { } url)
                return match.Value;
            var (title, type) = (ArchiveHtml.FindAttribute(match.Value, "title"), ArchiveUrl.GetMediaType(url));
            if (match.Groups["player"].Value.Equals("audio", StringComparison.OrdinalIgnoreCase))
                audio.Add(
                    new AudioFile
                    {
                        Address = url,
                        Type = type,
                        Title = title,
                    }
                );
            else
            {
                var poster = FindUrl(match.Value, "poster")?.AbsoluteUri;
                videos.Add(
                    new Video
                    {
                        Address = url,
                        Type = type,
                        Title = title,
                        Poster = poster,
                    }
                );
            }
            var words = title ?? PlainText.ToLine(ArchiveUrl.GetFileName(url));
            return $"<p>{ArchiveHtml.Link(url, "▶ " + words)}</p>";
        }
    }

    [GeneratedRegex(
        """<img\s(?>[^<>"]+|"[^"]*")*>|<(?<script>script|form)\b[^<>]*|<(?<player>video|audio)\b[^<>]*>"""
            + @"(?:(?:(?!<(?:video|audio)\b).){0,3000}?</(?:video|audio)>)?"
            + """|<div\s(?=[^<>]*flourish-embed)[^<>]*data-src=["'](?<chart>(?:visualisation|story)/\d+)""",
        RegexOptions.IgnoreCase | RegexOptions.Singleline,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex MediaTag();
}
