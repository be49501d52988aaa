using System.Globalization;
using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Archives.Ghost;

/// <summary>Converts the posts and pages of an export.</summary>
internal sealed class GhostPosts(GhostIndex index, ArchiveSite site, ArchiveOptions options)
{
    private readonly TimeZoneInfo zone = TimeZoneInfo.TryFindSystemTimeZoneById(site.TimeZone ?? "", out var named)
        ? named
        : options.TimeZone ?? TimeZoneInfo.Utc;

    /// <summary>A converter for which more names are harmless.</summary>
    public GhostPosts Allow(IEnumerable<string> names) =>
        new(index, site, options with { HarmlessNames = [.. options.HarmlessNames, .. names] });

    public ArchivePost Read(FileRange range, bool withBody)
    {
        var (post, report) = (index.Read(range), new PostReport());
        var (key, slug, isPage) = (GhostIndex.ToKey(post, "id"), post.Text("slug"), GhostIndex.IsPage(post));
        var meta = index.PostMeta.TryGetValue(key, out var row) ? index.Read(row) : post;
        var published = GhostIndex.ParseTime(post.Text("published_at"));
        JudgeState(post, meta, published, report);
        var tags = ListTerms(index.PostTags, index.Tags, key);
        var authors = ListTerms(index.PostAuthors, index.Authors, key);
        var oldUrls = ArchiveUrl.ToPaths(index.Urls.Home, ListPaths(post, published, tags, authors));
        var link = oldUrls is [var path, ..] ? new Uri(index.Urls.Home, path) : null;
        // The uuid survives a move from one Ghost to another; the id does not.
        var guid = post.Text("uuid") is { } uuid
            ? "urn:uuid:" + uuid
            : $"ghost:{post.Text("id")}:{slug ?? post.Text("title")}";
        var draft = new ArticleDraft
        {
            Guid = guid,
            Address = site.Url is null ? null : link?.AbsoluteUri,
            BodyBase = link ?? index.Urls.Home,
            SourceName = site.Title,
            Language = post.Text("locale")?.Replace('_', '-') ?? site.Language,
            Headline = PlainText.ToLine(post.Text("title")),
            Slug = slug,
            // The automatic excerpt may quote closed text.
            Standfirst = PlainText.ToLine(post.Text("custom_excerpt")),
            Bylines = authors.ConvertAll(author => author.Name),
            Section = tags is [var primary, ..] ? [primary.Name] : [],
            Topics = tags.ConvertAll(tag => tag.Name),
            FirstPublished = published ?? GhostIndex.ParseTime(post.Text("created_at")),
            Updated = GhostIndex.ParseTime(post.Text("updated_at")),
            Embargo = post.Text("status") == "scheduled" ? published : null,
            RestrictedTo = FindAccessLevels(post),
        };
        return PostAssembler.Finish(guid, withBody ? AddContent(draft, post, meta, report) : draft, report) with
        {
            IsPage = isPage,
            PagePath = isPage ? [slug ?? $"page-{post.Text("id")}"] : [],
            OldUrls = oldUrls,
        };
    }

    private void JudgeState(JsonElement post, JsonElement meta, DateTimeOffset? published, PostReport report)
    {
        var status = post.Text("status");
        if (status == "scheduled")
            PostAssembler.Schedule(published, index.Exported, report);
        else if (status is not ("published" or "sent"))
            report.Hold(
                ArchiveState.Draft,
                status is null or "draft"
                    ? new Finding("import.draft", "It is a draft.")
                    : new Finding("import.status", $"Its status is “{PlainText.ToLine(status, 40)}”.")
            );
        if (status == "sent" || meta.IsTrue("email_only") || post.IsTrue("email_only"))
            report.Hold(ArchiveState.Restricted, new Finding("import.mailOnly", "It is for mail recipients only."));
        if (post.Text("visibility") is { } visibility and not "public" && FindAccessLevels(post) is null)
            report.Hold(
                ArchiveState.Restricted,
                visibility == "members"
                    ? new Finding("import.members", "It is for members.")
                    : new Finding("import.paid", "It is for paying members.")
            );
        if (
            index.FindSetting("is_private", "isPrivate") is "true" or "1"
            && !options.HarmlessNames.Contains("is_private")
        )
            report.Doubt(
                "is_private",
                null,
                new Finding("import.privateSite", "The whole site is behind a password (“is_private”).")
            );
    }

    // Null unless the new site can restrict the post to the same readers.
    private List<string>? FindAccessLevels(JsonElement post)
    {
        List<string> levels = post.Text("visibility") switch
        {
            "members" => [AccessLevels.Members],
            "paid" => [AccessLevels.Paid],
            "tiers" =>
            [
                .. index
                    .PostTiers.Find(GhostIndex.ToKey(post, "id"))
                    .Select(id => index.Tiers.GetValueOrDefault(id, ""))
                    .Select(slug => slug is null ? AccessLevels.Members : options.GetTierId(slug)),
            ],
            _ => [],
        };
        return levels.Count > 0 && !GhostIndex.IsPage(post) && levels.TrueForAll(options.AccessLevels.Contains)
            ? levels
            : null;
    }

    private ArticleDraft AddContent(ArticleDraft draft, JsonElement post, JsonElement meta, PostReport report)
    {
        if (index.Urls.ResolveFile(post.Text("feature_image") ?? post.Text("image")) is { } picture)
        {
            var caption = HtmlCleaner.ExtractText(meta.Text("feature_image_caption"));
            var alt = PlainText.ToLine(meta.Text("feature_image_alt"));
            draft = draft with { Pictures = [PostAssembler.ToPicture(picture, caption, null, alt)] };
        }
        if (post.IsTrue("featured") && !GhostIndex.IsPage(post))
            report.Lose(
                "featured",
                new Finding("import.featured", "It was featured. To keep it at the top, pin it under Fronts.")
            );
        if ((post.Text("codeinjection_head") ?? post.Text("codeinjection_foot")) is not null)
            report.Lose("code injection", new Finding("import.codeInjection", "Its code injection does not move."));
        var canonical = index.Urls.Resolve(post.Text("canonical_url"));
        draft = draft with
        {
            MetaTitle = PlainText.ToLine(meta.Text("meta_title")),
            MetaDescription = PlainText.ToLine(meta.Text("meta_description")),
            CanonicalUrl =
                canonical is null
                || canonical.Host == Archive.UnknownSite.Host
                || ArchiveUrl.ToKey(canonical) == ArchiveUrl.ToKey(draft.BodyBase!)
                    ? null
                    : canonical.AbsoluteUri,
        };
        var html = post.Text("html");
        var source = new GhostSource(report);
        if (html is null)
            html = source.Write(post);
        else
            source.WithholdMailCards(post);
        if (draft.RestrictedTo is not null)
        {
            html = html.Replace(GhostCards.PaywallCard, Paywall.Marker, StringComparison.Ordinal);
            report.Mention("members", new Finding("import.teaser", "It is for members. Other readers get its teaser."));
        }
        return PostAssembler.ConvertBody(
            draft with
            {
                Body = index.Urls.Expand(html),
            },
            written => written with { Body = GhostCards.Convert(written.Body!, report) },
            (url, _) =>
                index.Urls.FindOwnFile(url.AbsoluteUri) is { } path
                    ? new ArchiveAttachment { Id = path, Url = index.Urls.Home.AbsoluteUri + path }
                    : null,
            report
        );
    }

    private static List<ArchiveTerm> ListTerms(
        RelationTable relation,
        Dictionary<long, ArchiveTerm> terms,
        long post
    ) => [.. relation.Find(post).Distinct().Select(id => terms.GetValueOrDefault(id)).OfType<ArchiveTerm>()];

    private IEnumerable<string> ListPaths(
        JsonElement post,
        DateTimeOffset? published,
        List<ArchiveTerm> tags,
        List<ArchiveTerm> authors
    )
    {
        if (post.Text("slug") is not { } slug)
            yield break;
        if (!GhostIndex.IsPage(post) && published is { } time)
        {
            var day = TimeZoneInfo.ConvertTime(time, zone);
            foreach (var pattern in index.Permalinks)
                yield return GhostRoutes.Fill(pattern, name => name switch
                    {
                        "year" => day.ToString("yyyy", CultureInfo.InvariantCulture),
                        "month" => day.ToString("MM", CultureInfo.InvariantCulture),
                        "day" => day.ToString("dd", CultureInfo.InvariantCulture),
                        "id" => post.Text("id"),
                        "primary_tag" => tags.FirstOrDefault()?.Slug ?? "all",
                        "slug" => slug,
                        _ => authors.FirstOrDefault()?.Slug,
                    });
        }
        yield return ArchiveUrl.Encode(slug) + "/";
        foreach (var route in options.Routes.Singles.Where(route => route.FindSlug() == slug))
            yield return route.Path.TrimStart('/');
    }
}
