using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;
using Broadsheet.Site.Pictures;
using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Content.Articles;

/// <summary>
/// The one place where a <see cref="ArticleDraft"/> becomes an <see cref="Article"/> or is refused. A pure function:
/// the same draft and defaults give the same article, except for times that the draft lacks.
/// </summary>
public static class ArticleNormalizer
{
    internal const int MaxHeadline = 500;
    private const int MaxStandfirst = 2_000;
    private const int MaxLine = 300;
    private const int MaxCaption = 2_000;
    private const int MaxName = 80;
    private const int MaxBylines = 20;
    private const int MaxTopics = 50;
    private const int MaxKeyPoints = 10;
    private const int MaxPictures = 100;
    private const int MaxVideos = 20;
    private const int MaxCaptionTracks = 10;
    internal const int MaxSections = 5;
    private const int MaxAlternates = 20;

    // For each entry of a list that is kept, so many are read, because some are empty or repeated.
    private const int ListedForEachKept = 20;
    private const int MaxSectionText = MaxSections * MaxName * PlainText.MaxRawPerKeptCharacter;

    /// <summary>The time by which a sender's clock may be fast.</summary>
    public static readonly TimeSpan ClockTolerance = TimeSpan.FromMinutes(5);

    private static readonly DateTimeOffset Earliest = new(1600, 1, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly TimeSpan Ahead = TimeSpan.FromHours(48);

    /// <summary>Makes the article, or describes the fault of the draft.</summary>
    /// <param name="draft">The draft from a format reader.</param>
    /// <param name="defaults">Values for members that the draft lacks.</param>
    /// <param name="now">Present time, for times that the draft lacks.</param>
    /// <param name="changes">Gets a sentence for each part of the content that is left out or cut.</param>
    /// <param name="storedBody">A body that was cleaned before, which takes the place of the draft's.</param>
    public static Result<Article> ToArticle(
        ArticleDraft draft,
        SourceDefaults defaults,
        DateTimeOffset now,
        List<string>? changes = null,
        CleanBody? storedBody = null
    )
    {
        draft = Schedule(draft, now, changes);
        var address = WebAddress.Resolve(draft.Address, defaults.Address);
        if (draft.Headline?.Length > MaxHeadline * PlainText.MaxRawPerKeptCharacter)
            return ArticleValidator.RejectHeadline(draft.Headline);
        var headline = PlainText.ToLine(draft.Headline);
        var withdrawn = draft.Status == ArticleStatus.Withdrawn;
        if (headline is null && !(withdrawn && (draft.Guid ?? draft.Address) is not null))
            return new Problem("Give a headline: the title that readers see.")
                .WithCode("article.headline", ("count", MaxHeadline))
                .At("headline");
        if (headline?.Length > MaxHeadline)
            return ArticleValidator.RejectHeadline(headline);

        var slug = PlainText.ToLine(draft.Slug, MaxLine) is { } words
            ? Slug.Create(words, ArticleAddress.SlugLength)
            : null;
        if (slug is "")
        {
            changes?.Add("slug: ignored. Give a text with letters or digits, like bridge-closed.");
            slug = null;
        }
        if (slug is not null && slug != draft.Slug)
            changes?.Add($"slug: written as {slug}.");

        var hasTextId = string.IsNullOrWhiteSpace(draft.Guid) && address is null;
        var cleaned = storedBody is not null
            ? Result.Success(storedBody)
            : HtmlCleaner.Clean(
                draft.Body,
                draft.BodyBase ?? address ?? defaults.Address,
                hasTextId,
                keepsMissingAlt: draft.IsVerbatim
            );
        // A takedown needs only the article's id.
        if (!cleaned.Ok && withdrawn && !hasTextId)
            cleaned = new CleanBody("", null) { Changes = [$"body: left out. {cleaned.Problem.Detail}"] };
        if (!cleaned.Ok)
            return cleaned.Problem;
        var body = WithoutHeadline(cleaned.Value.Html, headline);
        var standfirst = PlainText.ToLine(draft.Standfirst, MaxStandfirst);
        // Some feeds write a point where they have no summary.
        if (standfirst?.Any(char.IsLetterOrDigit) == false)
            standfirst = null;
        var page = address ?? defaults.Address;
        var pictures = CleanMedia(
            draft.Pictures,
            MaxPictures,
            picture => CleanPicture(picture, page, draft.IsVerbatim),
            picture => picture.Address ?? picture.MediaId ?? picture.Caption
        );
        (body, var ownPictures) = PictureSizes.Merge(body, pictures);
        var site = draft.IsVerbatim ? defaults.Address : null;
        var videos = CleanMedia(draft.Videos, MaxVideos, one => CleanVideo(one, page, site), one => one.Address);
        var audio = CleanMedia(draft.Audio, MaxVideos, file => CleanAudio(file, page, site), file => file.Address);
        // An item of a feed may have only a headline, such as a news flash. If it has a link, the page shows it.
        var isEmpty = body.Length == 0 && standfirst is null && pictures.Count + videos.Count + audio.Count == 0;
        if (isEmpty && address is null && !withdrawn && !defaults.Forgiving)
            return new Problem("Give a body: HTML or plain text, or at least a standfirst, a picture or a video.")
                .WithCode("article.empty")
                .At("body");

        if (ArticleValidator.FindProblem(draft, defaults, now) is { } refused)
            return refused;
        var text = GetText(cleaned.Value, body) ?? standfirst ?? "";
        var idText = cleaned.Value.ForId is { } forId
            ? GetText(forId, PictureSizes.Merge(WithoutHeadline(forId.Html, headline), pictures).Body)
                ?? standfirst
                ?? ""
            : text;
        var first = KeepIfPlausible(draft.FirstPublished, now) ?? KeepIfPlausible(draft.Updated, now) ?? now;
        var updated = KeepIfPlausible(draft.Updated, now) ?? first;
        changes?.AddRange(cleaned.Value.Changes.Concat(DescribeCuts(draft)).Concat(DescribeCaptions(draft)));
        var language = LanguageTags.ToCanonical(draft.Language)
            ?? LanguageTags.ToCanonical(defaults.Language)
            ?? LanguageDetector.Detect($"{headline}\n{standfirst}\n{text}")
            ?? "und";
        var article = new Article
        {
            Id = ArticleIdentity.GetId(defaults.Key, draft.Guid, address, headline ?? "", idText),
            Names = ArticleIdentity.GetNames(draft.Guid, address),
            Status = draft.Status,
            Language = language,
            Section = CleanSection(draft.Section)
                ?? CleanSection(defaults.Section)
                ?? [defaults.NameSection?.Invoke(language) ?? DefaultSection.English],
            Headline = headline ?? "",
            Slug = slug,
            FormerUrls = FormerUrl.Clean(draft.FormerUrls, changes),
            Standfirst = standfirst,
            Bylines =
            [
                .. CleanLines(draft.Bylines, MaxLine, MaxBylines).Select(name => new Byline { Name = WithoutBy(name) }),
            ],
            Dateline = PlainText.ToLine(draft.Dateline, MaxLine),
            Body = body,
            Pictures = ownPictures,
            Videos = videos,
            Audio = audio,
            Topics = CleanLines(draft.Topics, MaxName, MaxTopics),
            Story = PlainText.ToLine(draft.Story, MaxLine),
            FirstPublished = first.TruncateToMilliseconds(),
            Updated = (updated < first ? first : updated).TruncateToMilliseconds(),
            Embargo = draft.Embargo?.TruncateToMilliseconds(),
            Expires = draft.Expires?.TruncateToMilliseconds(),
            Urgency = draft.Urgency is >= 1 and <= 9 ? draft.Urgency : null,
            Kind = draft.Kind,
            LiveEnded = draft.LiveEnded?.TruncateToMilliseconds(),
            KeyPoints = CleanLines(draft.KeyPoints, MaxLine, MaxKeyPoints) is { Count: > 0 } points ? points : null,
            Source = CreateSource(draft, defaults, address),
        };
        article = ArticleMetadata.AddTo(article, draft, changes);
        var hasLostLead = draft.Pictures is [var lead, ..] && CleanPicture(lead, page, draft.IsVerbatim) is null;
        return hasLostLead ? EmptyLead.AddTo(article) : article;
    }

    /// <summary>Whether a time is still to come. The sender's clock may be a little fast.</summary>
    public static bool IsComing(DateTimeOffset? time, DateTimeOffset now) => time > now + ClockTolerance;

    // Storage dates an article under embargo by its release. A coming date would outrank its corrections and its kill.
    private static ArticleDraft Schedule(ArticleDraft draft, DateTimeOffset now, List<string>? changes = null)
    {
        if (draft.Embargo > now)
            return draft.FirstPublished > now ? draft with { FirstPublished = null } : draft;
        // Without another date, that of the last change is the date of publication.
        var date = draft.FirstPublished ?? draft.Updated;
        // Only a client of the API can schedule a withdrawal, by naming its time.
        var isExplicit = draft is { IsVerbatim: true, FirstPublished: not null };
        var isKill = draft.Status == ArticleStatus.Withdrawn && !isExplicit;
        if (isKill || !draft.IsScheduledByDate || !IsComing(KeepIfPlausible(date, now), now))
            return draft;
        if (!isExplicit)
            changes?.Add($"Embargoed until {date:u}, because that is its date of publication.");
        return draft with { FirstPublished = null, Embargo = date };
    }

    private static Source CreateSource(ArticleDraft draft, SourceDefaults defaults, Uri? address) =>
        new()
        {
            Id = defaults.Key,
            Name = PlainText.ToLine(draft.SourceName, MaxLine)
                ?? PlainText.ToLine(defaults.Name, MaxLine)
                ?? defaults.Key,
            Address = address?.AbsoluteUri,
            Rights = PlainText.ToLine(draft.Rights, MaxLine) ?? PlainText.ToLine(defaults.Rights, MaxLine),
            AlternateAddresses =
            [
                .. TakeCandidates(draft.AlternateAddresses, MaxAlternates)
                    .Select(other => WebAddress.Resolve(other))
                    .OfType<Uri>()
                    .Select(other => other.AbsoluteUri.TrimEnd('/'))
                    .Distinct()
                    .Take(MaxAlternates),
            ],
        };

    /// <summary>The fields whose value is used only in part.</summary>
    public static IEnumerable<string> ListCutFields(ArticleDraft draft)
    {
        foreach (var (field, _) in ListCuts(draft))
            yield return field;
        foreach (var field in ArticleMetadata.ListCutFields(draft))
            yield return field;
        if (DescribeExcessMedia(draft with { Videos = [], Audio = [] }) is not null)
            yield return "pictures";
        if (DescribeExcessMedia(draft with { Pictures = [], Audio = [] }) is not null)
            yield return "videos";
        if (DescribeExcessMedia(draft with { Pictures = [], Videos = [] }) is not null)
            yield return "audio";
    }

    /// <summary>Says how many pictures, videos and recordings an article had to leave out; null if none.</summary>
    public static string? DescribeExcessMedia(ArticleDraft draft)
    {
        var excess = new[]
        {
            Describe("pictures", draft.Pictures.Select(picture => picture.Address ?? picture.MediaId), MaxPictures),
            Describe("videos", draft.Videos.Select(video => video.Address), MaxVideos),
            Describe("recordings", draft.Audio.Select(file => file.Address), MaxVideos),
        }
            .OfType<string>()
            .ToList();
        return excess.Count == 0
            ? null
            : $"“{PlainText.ToLine(draft.Headline, MaxName)}” has {string.Join(" and ", excess)}. "
                + "Send the others with another article.";

        static string? Describe(string kind, IEnumerable<string?> addresses, int max) =>
            addresses.OfType<string>().Distinct().Count() is var count && count > max
                ? $"{count:N0} {kind}, of which the first {max} are taken"
                : null;
    }

    private static IEnumerable<string> DescribeCuts(ArticleDraft draft) =>
        ListCuts(draft).Select(cut => $"{cut.Field}: {cut.Effect}");

    private static IEnumerable<(string Field, string Effect)> ListCuts(ArticleDraft draft)
    {
        (string Field, IReadOnlyList<string?> Texts, int Count, int Length)[] limits =
        [
            ("standfirst", [draft.Standfirst], 1, MaxStandfirst),
            ("dateline", [draft.Dateline], 1, MaxLine),
            ("bylines", draft.Bylines, MaxBylines, MaxLine),
            ("topics", draft.Topics, MaxTopics, MaxName),
            ("keyPoints", draft.KeyPoints, MaxKeyPoints, MaxLine),
        ];
        foreach (var (field, texts, count, length) in limits)
        {
            if (texts.Count > count)
                yield return (field, $"kept the first {count} of {texts.Count:N0}.");
            if (
                texts
                    .Take(count)
                    .Any(text => text?.Length > length && PlainText.ToLine(text, length + 1)?.Length >= length)
            )
                yield return (field, $"cut to {length:N0} characters.");
        }
    }

    private static IEnumerable<string> DescribeCaptions(ArticleDraft draft)
    {
        foreach (var (place, video) in draft.Videos.Take(MaxVideos).Index())
        {
            var tracks = video?.Captions ?? [];
            if (tracks.Count > MaxCaptionTracks)
                yield return $"videos[{place}].captions: kept the first {MaxCaptionTracks} of {tracks.Count:N0}.";
            foreach (var (number, track) in tracks.Take(MaxCaptionTracks).Index())
            {
                var read = track?.Text is { } text ? CaptionParser.Read(text) : default;
                if ((read.Problem is null ? read.Value?.Notice : $"Left out. {read.Problem.Detail}") is { } notice)
                    yield return $"videos[{place}].captions[{number}].text: {notice}";
            }
        }
    }

    // Pages write the word before the name themselves.
    private static string WithoutBy(string name) =>
        name.Length > 3 && name.StartsWith("By ", StringComparison.OrdinalIgnoreCase) && char.IsUpper(name[3])
            ? name[3..]
            : name;

    private static IEnumerable<T> TakeCandidates<T>(IEnumerable<T> list, int kept) =>
        list.Take(kept * ListedForEachKept);

    internal static IReadOnlyList<string> CutNames(IReadOnlyList<string> section) =>
        [
            .. section
                .Take(MaxSections * ListedForEachKept)
                .Select(name => name.Length > MaxSectionText ? name[..MaxSectionText] : name),
        ];

    private static string? GetText(CleanBody cleaned, string body) =>
        body == cleaned.Html ? cleaned.Text : HtmlCleaner.ExtractText(body);

    // Some sources repeat the headline at the beginning of the text.
    private static string WithoutHeadline(string body, string? headline) =>
        headline is not null
        && body.StartsWith("<h2>", StringComparison.Ordinal)
        && body.IndexOf("</h2>", StringComparison.Ordinal) is var end and > 0
        && HtmlCleaner.ExtractText(body[..end])?.Replace("\u00AD", "") == headline.Replace("\u00AD", "")
            ? body[(end + 5)..].TrimStart()
            : body;

    /// <summary>
    /// Whether the article's times come from <paramref name="now"/> instead of the draft. They then differ without a
    /// change.
    /// </summary>
    public static bool HasAssumedTimes(ArticleDraft draft, DateTimeOffset now) =>
        (KeepIfPlausible(Schedule(draft, now).FirstPublished, now) ?? KeepIfPlausible(draft.Updated, now)) is null;

    internal static DateTimeOffset? KeepIfPlausible(DateTimeOffset? time, DateTimeOffset now) =>
        time >= Earliest && time <= now + Ahead ? time : null;

    private static List<string>? CleanSection(IReadOnlyList<string> names)
    {
        var section = SectionPathParser
            .Split(CutNames(names))
            .Select(name => PlainText.ToLine(name, MaxName))
            .OfType<string>()
            .Where(name => name.Any(char.IsLetterOrDigit))
            .Take(MaxSections)
            .ToList();
        return section.Count > 0 ? section : null;
    }

    private static List<string> CleanLines(IReadOnlyList<string> texts, int length, int count) =>
        [
            .. TakeCandidates(texts, count)
                .Select(text => PlainText.ToLine(text, length))
                .OfType<string>()
                .Where(text => text.Any(char.IsLetterOrDigit))
                .DistinctBy(text => text.ToUpperInvariant())
                .Take(count),
        ];

    private static List<T> CleanMedia<T>(IReadOnlyList<T> media, int count, Func<T, T?> clean, Func<T, string?> getKey)
        where T : class => [.. TakeCandidates(media, count).Select(clean).OfType<T>().DistinctBy(getKey).Take(count)];

    // An entry without an address is the caption of a missing picture, for example in a page saved as text. An entry
    // with an invalid address is dropped.
    private static Picture? CleanPicture(Picture picture, Uri? page, bool isVerbatim)
    {
        var given = !string.IsNullOrWhiteSpace(picture.Address);
        var clean = picture with
        {
            Address = WebAddress.ResolveToText(picture.Address, page),
            Caption = PlainText.ToLine(picture.Caption, MaxCaption),
            Credit = PlainText.ToLine(picture.Credit, MaxLine),
            // A client's empty alt says "decorative". Feeds write one wherever nobody filled it in.
            Alt = isVerbatim && picture.Alt is "" ? "" : PlainText.ToLine(picture.Alt, MaxCaption),
            Width = Pixels(picture.Width),
            Height = Pixels(picture.Height),
            MediaId = Rendition.IsMediumId(picture.MediaId) ? picture.MediaId : null,
            Colour = null,
            IsAnimated = null,
            Embargo = picture.Embargo?.ToUniversalTime().TruncateToMilliseconds(),
            Focus = picture.Focus is { X: >= 0 and <= 1, Y: >= 0 and <= 1 } ? picture.Focus : null,
        };
        return clean.Address is not null || clean.MediaId is not null || (!given && clean.Caption is not null)
            ? clean
            : null;
    }

    private static Video? CleanVideo(Video video, Uri? page, Uri? site) =>
        UploadUrls.ResolveRecording(video.Address, video.MediaId, page, site) is ({ } address, var mediaId)
            ? video with
            {
                Address = address,
                MediaId = mediaId,
                Size = video.Size > 0 ? video.Size : null,
                Type = PlainText.ToLine(video.Type, MaxName),
                Title = PlainText.ToLine(video.Title, MaxHeadline),
                Caption = PlainText.ToLine(video.Caption, MaxCaption),
                Credit = PlainText.ToLine(video.Credit, MaxLine),
                IsImplicit = video.IsImplicit == true && mediaId is not null ? true : null,
                Playback = null,
                Poster = WebAddress.ResolveToText(video.Poster, page),
                Captions = CleanCaptions(video.Captions, page),
                Still = null,
                Duration = video.Duration is > 0 and < 1_000_000 ? video.Duration : null,
                Width = Pixels(video.Width),
                Height = Pixels(video.Height),
            }
            : null;

    private static List<CaptionTrack>? CleanCaptions(IReadOnlyList<CaptionTrack>? tracks, Uri? page)
    {
        var cleaned = (tracks ?? [])
            .Take(MaxCaptionTracks)
            .OfType<CaptionTrack>()
            .Select(track => new CaptionTrack
            {
                Address = WebAddress.ResolveToText(track.Address, page),
                Language = LanguageTags.ToCanonical(track.Language),
                Text = CaptionParser.ToWebVtt(track.Text),
            })
            .Where(track => track.Address is not null || track.Text is not null)
            .ToList();
        return cleaned.Count == 0 ? null : cleaned;
    }

    private static AudioFile? CleanAudio(AudioFile file, Uri? page, Uri? site) =>
        UploadUrls.ResolveRecording(file.Address, file.MediaId, page, site) is ({ } address, var mediaId)
            ? file with
            {
                Address = address,
                MediaId = mediaId,
                Type = PlainText.ToLine(file.Type, MaxName),
                Title = PlainText.ToLine(file.Title, MaxHeadline),
                Caption = PlainText.ToLine(file.Caption, MaxCaption),
                Credit = PlainText.ToLine(file.Credit, MaxLine),
                IsImplicit = file.IsImplicit == true && mediaId is not null ? true : null,
                Playback = null,
                Duration = file.Duration is > 0 and < 1_000_000 ? file.Duration : null,
                Size = file.Size > 0 ? file.Size : null,
            }
            : null;

    private static int? Pixels(int? pixels) => pixels is > 0 and <= 100_000 ? pixels : null;
}
