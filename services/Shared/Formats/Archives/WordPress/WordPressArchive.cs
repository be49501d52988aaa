using Broadsheet.Contracts;
using Broadsheet.Formats.Archives.Comments;
using Broadsheet.Formats.Text;
using Broadsheet.Text;

namespace Broadsheet.Formats.Archives.WordPress;

/// <summary>An export of WordPress (WXR 1.0 to 1.2).</summary>
internal sealed class WordPressArchive : Archive
{
    private readonly WordPressIndex index;
    private readonly WordPressPosts posts;
    private readonly List<Func<Uri, ArchiveTerm>> terms;
    private readonly List<ArchiveTerm> authors;
    private readonly Uri home;

    public WordPressArchive(ArchiveFile file, ArchiveOptions options, CancellationToken cancellation)
    {
        index = new WordPressIndex(file, options, cancellation);
        home = index.Home ?? UnknownSite;
        terms = index.Terms.ListEntries(out var categories);
        authors = index.Authors.ListEntries(home);
        Counts = new ArchiveCounts(
            categories,
            terms.Count - categories,
            authors.Count,
            index.Media.Count,
            index.Pages.Count,
            index.Posts.Count
        );
        Site = new ArchiveSite
        {
            Title = index.Channel.GetValueOrDefault("title"),
            Description = index.Channel.GetValueOrDefault("description"),
            Language = index.Channel.GetValueOrDefault("language"),
            Url = index.Home,
            Navigation = index.Menu.ListMain(index, home),
            UncategorizedUrls = index.Terms.ListPlaceholderUrls(home),
            OldFeedUrls = ArchiveUrl.ToPaths(
                home,
                "feed/ feed/rss/ feed/rss2/ feed/atom/ feed/rdf/ ?feed=rss ?feed=rss2 ?feed=atom".Split(' ')
            ),
        };
        posts = new WordPressPosts(
            index,
            Site,
            DateParser.Parse(index.Channel.GetValueOrDefault("pubDate")),
            new WordPressAccess(options.HarmlessNames),
            options.RestrictTo
        );
        Notes = [.. ListNotes(options)];
    }

    public override ArchiveFormat Format => ArchiveFormat.WordPress;

    public override ArchiveSite Site { get; }

    public override ArchiveCounts Counts { get; }

    public override IReadOnlyList<ArchiveNote> Notes { get; }

    public override ArchivePost? FindPost(string url)
    {
        if (WebAddress.Resolve(url, home) is not { } link)
            return null;
        var isOwn = WebAddress.GetCanonicalHost(link) == WebAddress.GetCanonicalHost(home);
        return isOwn && index.ById.TryGetValue(WordPressUrls.FindId(link), out var post)
                ? posts.Read(post.Range, withBody: false)
            : ArchiveUrl.ToKey(link) is var key
            && key != ArchiveUrl.ToKey(home)
            && index.ByUrl.TryGetValue(ArchiveUrl.Hash(key), out var range)
                ? posts.Read(range, withBody: false)
            : null;
    }

    public override IEnumerable<ArchiveThread> ReadThreads() => new WordPressComments(index, posts).ReadThreads();

    public override void AddAttachment(long id, ArchiveAttachment attachment) => index.Media.Others[id] = attachment;

    public override IReadOnlyList<string> ListSources(string mediaUrl) => index.Media.ListSources(mediaUrl);

    private protected override ArchiveTerm ReadTerm(int place) =>
        place < terms.Count ? terms[place](home) : authors[place - terms.Count];

    private protected override ArchiveAttachment ReadAttachment(int place) =>
        index.Media.Read(place, withOldUrls: true);

    private protected override ArchivePost ReadPost(int place, IEnumerable<string> harmlessNames) =>
        posts
            .Allow(harmlessNames)
            .Read(place < Counts.Pages ? index.Pages[place] : index.Posts[place - Counts.Pages], withBody: true);

    private IEnumerable<ArchiveNote> ListNotes(ArchiveOptions options)
    {
        if (index.Comments > 0 && !options.ReadsComments)
            yield return new(
                "comments",
                new Finding(
                    "import.comments",
                    $"Comments are not imported ({index.Comments:N0}). To bring them, import the file again and choose "
                        + $"them under Comments in the form, with --comments, or with the API's parameter comments."
                ),
                IsLoss: true
            );
        if (index.Menu.Count - Site.Navigation.Count is > 0 and var entries)
            yield return new(
                "menus",
                new Finding("import.menus", $"Entries of submenus and other menus do not move ({entries:N0})."),
                IsLoss: true
            );
        if (index.UnusedFields.Count > 0)
            yield return new(
                "custom fields",
                new Finding(
                    "import.customFields",
                    $"Custom fields do not move: {string.Join(", ", index.UnusedFields)}."
                ),
                IsLoss: true
            );
        if (index.UnusedHiddenFields.Count > 0)
            yield return new(
                "fields of plugins",
                new Finding(
                    "import.pluginFields",
                    $"Fields of plugins and themes do not move: {string.Join(", ", index.UnusedHiddenFields)}."
                ),
                IsLoss: true
            );
        foreach (var (type, count) in index.Skipped)
            yield return new(
                $"type {type}",
                new Finding("import.type", $"Items of the type “{type}” do not move ({count:N0})."),
                IsLoss: true
            );
    }
}
