using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Archives.WordPress;

/// <summary>Converts the posts and pages of an export.</summary>
internal sealed class WordPressPosts(
    WordPressIndex index,
    ArchiveSite site,
    DateTimeOffset? exported,
    WordPressAccess access,
    string? restrictTo
)
{
    private const int MaxPageDepth = 20;

    private static readonly string[] BookkeepingPrefixes = ["_wp_", "_edit_", "_oembed_"];

    private readonly Uri home = site.Url ?? Archive.UnknownSite;

    /// <summary>Whether a custom field is lost. WordPress's own bookkeeping is no loss.</summary>
    public static bool IsUnusedField(string name) =>
        name is not ("" or "footnotes" or "enclosure" or "_thumbnail_id" or "_pingme" or "_encloseme")
        && !Array.Exists(BookkeepingPrefixes, prefix => name.StartsWith(prefix, StringComparison.Ordinal))
        && !WordPressPlugins.ReadFields.Contains(name)
        && !WordPressAuthors.NameFields.Contains(name);

    /// <summary>A converter for which more names are harmless.</summary>
    public WordPressPosts Allow(IEnumerable<string> names) =>
        new(index, site, exported, access.Allow(names), restrictTo);

    public ArchivePost Read(FileRange range, bool withBody)
    {
        var item = index.Read(range);
        // Static pages cannot be restricted.
        var report = new PostReport { RestrictTo = item.Type == "page" ? null : restrictTo };
        var published = FindTime(item, "wp:post_date", item.Element.Find("pubDate"));
        JudgeState(item, published, report);
        if (item.Element.FindNumber("wp:is_sticky") == 1)
            report.Lose(
                "sticky",
                new Finding(
                    "import.sticky",
                    "It stuck to the top of the home page. To keep it there, pin it under Fronts."
                )
            );
        var link = WebAddress.Resolve(item.Element.Find("link"), site.Url);
        if (
            item is { Type: "page", IsPublished: true }
            && link is { Query: "" }
            && ArchiveUrl.ToKey(link) == ArchiveUrl.ToKey(home)
        )
            report.Lose(
                "front page",
                new Finding(
                    "import.frontPage",
                    "It was the front page. Here the home page shows the news, and this is an ordinary page."
                )
            );
        var guid = ChooseGuid(item, range, link, report);
        var (section, topics) = index.Terms.Classify(item);
        var draft = new ArticleDraft
        {
            Guid = guid,
            Address = link?.AbsoluteUri,
            BodyBase = link ?? site.Url,
            SourceName = site.Title,
            Language = FindLanguage(item) ?? site.Language,
            // Articles or pages of one story in different languages link to each other.
            Story = FindTranslationGroup(item) is { } group ? $"{home.Host}/{group}" : null,
            Headline = item.Element.FindLine("title"),
            Slug = GetSlug(item),
            Bylines = index.Authors.ListNames(item),
            Section = section,
            Topics = topics,
            FirstPublished = published,
            Updated = FindTime(item, "wp:post_modified", null),
            Embargo = item.Status == "future" ? published : null,
        };
        if (withBody)
            draft = PostAssembler.ConvertBody(
                WordPressSeo.AddTo(draft, item, report) with
                {
                    Body = item.Element.Find("content:encoded"),
                    Pictures = FindFeaturedImage(item, report),
                    Videos =
                    [
                        .. ListEnclosures(item, "video")
                            .Select(url => new Video { Address = url, Type = ArchiveUrl.GetMediaType(url) }),
                    ],
                    Audio =
                    [
                        .. ListEnclosures(item, "audio")
                            .Select(url => new AudioFile { Address = url, Type = ArchiveUrl.GetMediaType(url) }),
                    ],
                },
                written => ConvertTexts(written, item, report),
                index.Media.FindOriginal,
                report
            );
        draft = WordPressPaywall.Apply(draft, report);
        return PostAssembler.Finish(guid ?? link?.AbsoluteUri ?? $"item {range.Start}", draft, report) with
        {
            IsPage = item.Type == "page",
            PagePath = item.Type == "page" ? ListPagePath(item) : [],
            OldUrls = WordPressUrls.ListOldUrls(item, home),
        };
    }

    // The ids of stored articles are made of the guid, else of the link, else of the text. That must never change.
    private string? ChooseGuid(WxrItem item, FileRange range, Uri? link, PostReport report)
    {
        if (PlainText.ToLine(item.Element.Find("guid")) is not { } guid)
            return item.Id == 0 || (item.IsPublished && item.Type == "post") ? null : $"{link ?? home}#{item.Id}";
        if (index.OwnsGuid(guid, range))
            return guid;
        report.Warn(
            "shared guid",
            new Finding(
                "import.sharedGuid",
                "It shares its guid with another post, and is imported as a post of its own."
            )
        );
        return item.Id == 0 ? $"{guid}#{link}" : $"{guid}#{item.Id}";
    }

    private void JudgeState(WxrItem item, DateTimeOffset? published, PostReport report)
    {
        if (item.Status == "future")
            PostAssembler.Schedule(published, exported, report);
        else if (item.Status != "publish")
        {
            var (state, reason) = item.Status switch
            {
                "private" => (ArchiveState.Restricted, new Finding("import.private", "It is private.")),
                "trash" => (ArchiveState.Trashed, new Finding("import.trashed", "It is in the trash.")),
                "draft" or "auto-draft" => (ArchiveState.Draft, new Finding("import.draft", "It is a draft.")),
                null => (
                    ArchiveState.Review,
                    new Finding("import.noStatus", "The export does not say whether it is published.")
                ),
                var other => (
                    ArchiveState.Draft,
                    new Finding("import.status", $"Its status is “{PlainText.ToLine(other, 40)}”.")
                ),
            };
            report.Hold(state, reason);
        }
        if (item.HasPassword)
            report.Hold(ArchiveState.Restricted, new Finding("import.password", "It is protected by a password."));
        if (item.Type is not ("post" or "page") && !access.IsHarmless(item.Type))
            report.Doubt(
                item.Type,
                null,
                new Finding(
                    "import.postType",
                    $"The export does not say whether its post type “{PlainText.ToLine(item.Type, 40)}” is public."
                )
            );
        foreach (var rule in WordPressPlugins.AccessRules.Where(index.Skipped.ContainsKey))
            if (!access.IsHarmless(rule))
                report.Doubt(
                    rule,
                    null,
                    new Finding(
                        "import.membershipRules",
                        $"The site has membership rules (“{rule}”) that may close it."
                    )
                );
        access.JudgeMetadata(item, report);
    }

    private ArticleDraft ConvertTexts(ArticleDraft draft, WxrItem item, PostReport report)
    {
        var media = new MediaShortcodes(index.Media, new(index, report), item.Id, report);
        var blocks = new BlockConverter(FindReusable, media, access, report);
        var shortcodes = new ShortcodeConverter(media, access, report);
        if (item.FindValue("_elementor_edit_mode") == "builder")
        {
            report.Mention(
                "page builder",
                new Finding("import.elementor", "It was made with Elementor. Its text moves, its layout does not.")
            );
            // Elementor keeps a plain copy as the post's content, but not always.
            if (
                ArchiveHtml.ExtractStart(draft.Body ?? "", 1_000) is null
                && BuilderTexts.FromElementor(ArchiveJson.Parse(item.FindValue("_elementor_data")), access, report)
                    is { Length: > 0 } html
            )
                draft = draft with { Body = html };
        }
        return draft with
        {
            Body = ClassicParagraphs.Write(
                shortcodes.Convert(blocks.Convert(draft.Body ?? "", item.FindValue("footnotes")))
            ),
            Standfirst = (item.Element.Find("excerpt:encoded") ?? item.FindValue(WordPressPlugins.SubtitleFields))
                is { } excerpt
                ? TitleText.Read(shortcodes.Convert(blocks.Convert(excerpt, null)))
                : HtmlCleaner.ExtractText(item.Element.Find("description")),
        };
    }

    public static string? FindLanguage(WxrItem item) =>
        item.Terms.FirstOrDefault(term => term.Taxonomy == "language").Slug
        ?? item.FindValue(WordPressPlugins.LanguageFields);

    private static string? FindTranslationGroup(WxrItem item) =>
        item.Terms.FirstOrDefault(term => WordPressPlugins.TranslationGroups.Contains(term.Taxonomy)).Slug
        ?? item.FindValue(WordPressPlugins.TranslationGroups);

    // Podcast plugins name an episode's file in the first line of this field, and not in the text.
    private static IEnumerable<string> ListEnclosures(WxrItem item, string kind) =>
        item.ListValues("enclosure")
            .Select(lines => WebAddress.ResolveToText(lines.Split('\n')[0]))
            .OfType<string>()
            .Where(url => ArchiveUrl.IsKind(url, kind));

    private WxrItem? FindReusable(long id) =>
        index.ReusableBlocks.TryGetValue(id, out var range) ? index.Read(range) : null;

    private Picture[] FindFeaturedImage(WxrItem item, PostReport report)
    {
        if (WxrElement.ParseNumber(item.FindValue("_thumbnail_id")) is not (> 0 and var id))
            return [];
        if (index.Media.Find(id) is { } image)
            return [PostAssembler.ToPicture(image.Url, image.Caption, image.Credit, image.Alt)];
        report.Miss(
            id,
            "missing featured image",
            new Finding("import.missingLead", $"The export lacks its featured image (attachment {id}).")
        );
        return [];
    }

    private DateTimeOffset? FindTime(WxrItem item, string name, string? rssDate) =>
        item.FindTime(name + "_gmt") is { } utc ? new DateTimeOffset(utc, TimeSpan.Zero)
        // For a missing time, WordPress writes the year -0001 or 1970 into pubDate.
        : rssDate?.Contains("-0001", StringComparison.Ordinal) == false
        && DateParser.Parse(rssDate) is { Year: > 1970 } time
            ? time
        : item.FindTime(name) is { } local ? index.ToUtc(local)
        : null;

    private static string? GetSlug(WxrItem item) =>
        item.Slug?.Replace("__trashed", "") is { Length: > 0 } slug ? slug : null;

    private List<string> ListPagePath(WxrItem page)
    {
        var (path, seen) = (new List<string>(), new HashSet<long>());
        for (var item = page; item is not null && path.Count < MaxPageDepth && seen.Add(item.Id); )
        {
            path.Insert(0, GetSlug(item) ?? $"page-{item.Id}");
            var isFound = index.ById.TryGetValue(item.Parent, out var parent);
            if (!isFound && item.Parent != 0)
                path.InsertRange(0, ListLinkedAncestors(item));
            item = isFound ? index.Read(parent.Range) : null;
        }
        return path;
    }

    // The parent is in another file of the export, which may be imported before or after this one.
    private IEnumerable<string> ListLinkedAncestors(WxrItem page)
    {
        var link = WebAddress.Resolve(page.Element.Find("link"), home);
        if (link is null || !link.AbsolutePath.StartsWith(home.AbsolutePath, StringComparison.Ordinal))
            return [];
        var language = FindLanguage(page);
        return link.AbsolutePath[home.AbsolutePath.Length..]
            .Split('/', StringSplitOptions.RemoveEmptyEntries)
            .SkipLast(1)
            .SkipWhile(segment => segment == "index.php" || segment == language)
            .Select(Uri.UnescapeDataString);
    }
}
