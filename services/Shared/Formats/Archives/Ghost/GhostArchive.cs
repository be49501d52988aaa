using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Text;

namespace Broadsheet.Formats.Archives.Ghost;

/// <summary>An export of Ghost: its database's tables as JSON.</summary>
internal sealed partial class GhostArchive : Archive
{
    private readonly GhostIndex index;
    private readonly GhostPosts posts;
    private readonly List<ArchiveTerm> terms;

    public GhostArchive(ArchiveFile file, ArchiveOptions options, CancellationToken cancellation)
    {
        var home = ArchiveUrl.ToHome(options.SiteUrl?.AbsoluteUri);
        index = new GhostIndex(file, home ?? UnknownSite, options.Routes, cancellation);
        terms = [.. MarkUsed(index.Tags, index.PostTags), .. MarkUsed(index.Authors, index.PostAuthors)];
        Counts = new(0, index.Tags.Count, index.Authors.Count, index.Files.Count, index.Pages.Count, index.Posts.Count);
        Site = new ArchiveSite
        {
            Title = PlainText.ToLine(index.FindSetting("title")),
            Description = PlainText.ToLine(index.FindSetting("description")),
            Language = index.FindSetting("locale", "lang", "default_locale")?.Replace('_', '-'),
            Url = home,
            TimeZone = index.FindSetting("timezone", "active_timezone", "activeTimezone"),
            LogoUrl = index.Urls.ResolveFile(index.FindSetting("logo")),
            Colour = index.FindSetting("accent_color") is { } colour && Colour().IsMatch(colour) ? colour : null,
            Navigation = [.. ListNavigation()],
            OldFeedUrls = ArchiveUrl.ToPaths(index.Urls.Home, "rss/", "feed/"),
            UncategorizedUrls = ArchiveUrl.ToPaths(
                index.Urls.Home,
                options.Routes.Collections.Select(path => path.TrimStart('/'))
            ),
        };
        posts = new GhostPosts(index, Site, options);
        Notes =
        [
            .. index.LinkedPermalinks.Select(pattern => new ArchiveNote(
                "routes",
                new Finding(
                    "import.linkPattern",
                    $"Links between the posts have the form {pattern}, so such URLs redirect too. "
                        + $"If the site had other forms, upload the export with its routes.yaml."
                )
            )),
            .. options
                .Routes.Singles.Where(route => route.FindSlug() is null && route.Path != "/")
                .Select(route => new ArchiveNote(
                    "route " + route.Path,
                    new Finding(
                        "import.route",
                        $"The route {PlainText.ToLine(route.Path, 200)} does not move, because a template of the "
                            + $"theme made it. Add a redirect for it."
                    ),
                    IsLoss: true
                )),
            .. index
                .Skipped.OrderBy(rows => rows.Key, StringComparer.Ordinal)
                .Select(rows => new ArchiveNote(
                    rows.Key,
                    new Finding("import.table", $"The site's {rows.Key} do not move ({rows.Value:N0})."),
                    IsLoss: true
                )),
        ];
    }

    public override ArchiveFormat Format => ArchiveFormat.Ghost;

    public override ArchiveSite Site { get; }

    public override ArchiveCounts Counts { get; }

    public override IReadOnlyList<ArchiveNote> Notes { get; }

    public override ArchivePost? FindPost(string url)
    {
        if (index.Urls.Resolve(url) is not { } link)
            return null;
        var key = ArchiveUrl.ToKey(link);
        return
            index.BySlug.TryGetValue(ArchiveUrl.Hash(key.Split('/')[^1]), out var range)
            && posts.Read(range, withBody: false) is var post
            && post.OldUrls.Any(path => ArchiveUrl.ToKey(new Uri(index.Urls.Home, path)) == key)
            ? post
            : null;
    }

    public override IReadOnlyList<string> ListSources(string mediaUrl) =>
        index.Urls.FindOwnFile(mediaUrl) is { } path
            ?
            [
                .. new[] { GhostUrls.FindOriginal(path), path }
                    .OfType<string>()
                    .Select(one => index.Urls.Home.AbsoluteUri + one)
                    .Append(mediaUrl)
                    .Distinct(),
            ]
            : [mediaUrl];

    private protected override ArchiveTerm ReadTerm(int place) => terms[place];

    private protected override ArchiveAttachment ReadAttachment(int place) =>
        index.Urls.ToAttachment(index.Files[place]);

    private protected override ArchivePost ReadPost(int place, IEnumerable<string> harmlessNames) =>
        posts
            .Allow(harmlessNames)
            .Read(place < Counts.Pages ? index.Pages[place] : index.Posts[place - Counts.Pages], withBody: true);

    private IEnumerable<ArchiveTerm> MarkUsed(Dictionary<long, ArchiveTerm> all, RelationTable relation)
    {
        var used = index.Published.SelectMany(relation.Find).ToHashSet();
        return all.Select(term => term.Value with { IsInUse = used.Contains(term.Key) });
    }

    // Links that begin with "#" open Ghost's dialogs for members.
    private IEnumerable<ArchiveLink> ListNavigation()
    {
        foreach (var entry in ArchiveJson.Parse(index.FindSetting("navigation")).Items())
            if (
                PlainText.ToLine(entry.Text("label")) is { } label
                && index.Urls.Resolve(entry.Text("url")) is { } url
                && !url.Fragment.StartsWith("#/", StringComparison.Ordinal)
            )
                yield return new ArchiveLink(label, url.AbsoluteUri);
    }

    [GeneratedRegex(@"\A#[0-9a-fA-F]{6}\z", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Colour();
}
