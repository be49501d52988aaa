using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Text;

namespace Broadsheet.Formats.Archives.Ghost;

/// <summary>
/// The result of the first pass over an export. Of users and settings it takes named fields only, so that passwords,
/// keys and mail addresses stay in the file.
/// </summary>
internal sealed partial class GhostIndex
{
    private static readonly HashSet<string> SettingNames =
    [
        .. "title description locale lang default_locale timezone active_timezone activeTimezone logo".Split(' '),
        .. "accent_color navigation permalinks is_private isPrivate".Split(' '),
    ];

    private static readonly string[] SearchFields =
    [
        .. "og_title og_description og_image".Split(' '),
        .. "twitter_title twitter_description twitter_image".Split(' '),
    ];

    private readonly ArchiveFile file;
    private readonly GhostRoutes routes;
    private readonly GhostLinkPatterns links;
    private readonly HashSet<long> knownFiles = [];

    public GhostIndex(ArchiveFile file, Uri home, GhostRoutes routes, CancellationToken cancellation)
    {
        (this.file, this.routes) = (file, routes);
        Urls = new GhostUrls(home);
        links = new(Urls);
        GhostScanner.Scan(file, Add, cancellation);
        var known = routes.Permalinks.Append(FindSetting("permalinks")).OfType<string>().ToList();
        LinkedPermalinks = routes.Permalinks.Count > 0 ? [] : links.List(BySlug.ContainsKey);
        Permalinks = [.. known, .. LinkedPermalinks];
        PostTags.Sort();
        PostAuthors.Sort();
        PostTiers.Sort();
    }

    public GhostUrls Urls { get; }

    /// <summary>The patterns of posts' URLs, besides the slug alone.</summary>
    public IReadOnlyList<string> Permalinks { get; }

    /// <summary>The permalink patterns that only links between the posts show.</summary>
    public IReadOnlyList<string> LinkedPermalinks { get; }

    public List<FileRange> Pages { get; } = [];

    public List<FileRange> Posts { get; } = [];

    /// <summary>Posts and pages by the hash of their slug.</summary>
    public Dictionary<long, FileRange> BySlug { get; } = [];

    /// <summary>Hashes of the ids of posts that are published.</summary>
    public List<long> Published { get; } = [];

    /// <summary>Rows of <c>posts_meta</c> by the hash of the post's id.</summary>
    public Dictionary<long, FileRange> PostMeta { get; } = [];

    /// <summary>Public tags by the hash of their id.</summary>
    public Dictionary<long, ArchiveTerm> Tags { get; } = [];

    public Dictionary<long, ArchiveTerm> Authors { get; } = [];

    public RelationTable PostTags { get; } = new();

    public RelationTable PostAuthors { get; } = new();

    /// <summary>Slugs of the membership tiers by the hash of their id; null for the free one.</summary>
    public Dictionary<long, string?> Tiers { get; } = [];

    public RelationTable PostTiers { get; } = new();

    /// <summary>Paths of the uploaded files that the export mentions, below the home page.</summary>
    public List<string> Files { get; } = [];

    public Dictionary<string, string> Settings { get; } = [];

    /// <summary>Numbers of rows that do not move, by what they are.</summary>
    public Dictionary<string, int> Skipped { get; } = [];

    public DateTimeOffset? Exported { get; private set; }

    public static long ToKey(JsonElement row, string name) => ArchiveUrl.Hash(row.Text(name) ?? "");

    public static bool IsPage(JsonElement post) => post.Text("type") == "page" || post.IsTrue("page");

    /// <summary>A time in UTC. Early versions write milliseconds since 1970, and MySQL's have no zone.</summary>
    public static DateTimeOffset? ParseTime(string? text) =>
        double.TryParse(text, CultureInfo.InvariantCulture, out var number)
            ? (number is > 0 and < 1e14 ? DateTimeOffset.FromUnixTimeMilliseconds((long)number) : null)
        : DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time)
            ? time.ToUniversalTime()
        : null;

    public JsonElement Read(FileRange range) => Parse(file.ReadText(range), range);

    public string? FindSetting(params string[] names) =>
        names.Select(Settings.GetValueOrDefault).FirstOrDefault(value => value is not null);

    // JSON allows no raw line end in a string, and needs none outside.
    private JsonElement Parse(string json, FileRange range) =>
        ArchiveJson.Parse(json.Replace('\n', ' ').Replace('\r', ' ').Replace('\t', ' '))
            is { ValueKind: JsonValueKind.Object } row
            ? row
            : throw file.DescribeFault(range.Start, "the row that begins here is not valid JSON");

    private void Add(string table, FileRange range)
    {
        switch (table)
        {
            case "posts":
                AddPost(Read(range), range);
                break;
            case "posts_tags":
                Relate(PostTags, Read(range), "tag_id");
                break;
            case "posts_authors":
                Relate(PostAuthors, Read(range), "author_id");
                break;
            case "posts_meta":
                var meta = Read(range);
                PostMeta[ToKey(meta, "post_id")] = range;
                CountSearchTexts(meta);
                break;
            case "tags":
                AddTerm(Read(range), ArchiveTermKind.Tag);
                break;
            case "users":
                AddTerm(Read(range), ArchiveTermKind.Author);
                break;
            case "settings" when Read(range) is var row && row.Text("key") is { } key && SettingNames.Contains(key):
                if (row.Text("value") is { } value)
                    Settings[key] = value;
                AddFiles(key == "logo" ? row.Text("value") : null);
                break;
            case "meta":
                Exported = ParseTime(Read(range).Text("exported_on"));
                break;
            case "members" or "subscribers" or "comments" or "newsletters" or "offers" or "snippets":
                Skip(table);
                break;
            case "posts_products":
                Relate(PostTiers, Read(range), "product_id");
                break;
            case "products":
                var tier = Read(range);
                Tiers[ToKey(tier, "id")] = tier.Text("type") == "free" ? null : tier.Text("slug") ?? "";
                Skip("membership tiers (import them under Members)");
                break;
        }
    }

    private static void Relate(RelationTable table, JsonElement row, string target) =>
        table.Add(ToKey(row, "post_id"), row.Get("sort_order").Number(), ToKey(row, target));

    private void AddPost(JsonElement post, FileRange range)
    {
        (IsPage(post) ? Pages : Posts).Add(range);
        if (post.Text("slug") is { } slug)
            BySlug.TryAdd(ArchiveUrl.Hash(slug), range);
        if (post.Text("status") == "published" && !IsPage(post))
            Published.Add(ToKey(post, "id"));
        // Before posts had several authors, the one stood in the post. It comes last if there are rows too.
        if (post.Text("author_id") is not null)
            PostAuthors.Add(ToKey(post, "id"), int.MaxValue, ToKey(post, "author_id"));
        CountSearchTexts(post);
        links.Add(post.Text("html"));
        AddFiles(post.Text("feature_image") ?? post.Text("image"));
        AddFiles(post.Text("html") ?? post.Text("lexical") ?? post.Text("mobiledoc") ?? post.Text("markdown"));
    }

    private void AddTerm(JsonElement row, ArchiveTermKind kind)
    {
        var isTag = kind == ArchiveTermKind.Tag;
        if (PlainText.ToLine(row.Text("name")) is not { } name || (!isTag && name == row.Text("email")))
            return;
        if (isTag && (name[0] == '#' || row.Text("visibility") is not (null or "public") || row.IsTrue("hidden")))
        {
            Skip("internal tags");
            return;
        }
        var slug = row.Text("slug") ?? name;
        var path = $"{(isTag ? "tag" : "author")}/{ArchiveUrl.Encode(slug)}/";
        var picture = row.Text("feature_image") ?? row.Text("profile_image") ?? row.Text("image");
        AddFiles(picture);
        (isTag ? Tags : Authors)[ToKey(row, "id")] = new ArchiveTerm
        {
            Id = path.TrimEnd('/'),
            Kind = kind,
            Name = name,
            Slug = slug,
            Description = PlainText.ToLine(row.Text("description") ?? row.Text("bio")),
            // The URL of a Gravatar is a hash of the mail address.
            PictureUrl =
                picture?.Contains("gravatar.com/", StringComparison.Ordinal) == true ? null : Urls.ResolveFile(picture),
            Website = WebAddress.ResolveToText(row.Text("website")),
            OldUrls = ArchiveUrl.ToPaths(
                Urls.Home,
                (isTag ? routes.Tag : routes.Author) is { } own ? GhostRoutes.Fill(own, _ => slug) : null,
                path
            ),
            OldFeedUrls = ArchiveUrl.ToPaths(Urls.Home, path + "rss/"),
        };
    }

    private void AddFiles(string? text)
    {
        if (text?.Contains("/content/", StringComparison.Ordinal) != true)
            return;
        foreach (Match match in FileUrl().Matches(text))
            if (Urls.FindOwnFile(match.Value) is { } path && knownFiles.Add(ArchiveUrl.Hash(path)))
                Files.Add(path);
    }

    // Before Ghost 3 they stood in the post.
    private void CountSearchTexts(JsonElement row)
    {
        if (Array.Exists(SearchFields, name => row.Text(name) is not null))
            Skip("own titles, descriptions and pictures for link previews");
    }

    private void Skip(string what) => Skipped[what] = Skipped.GetValueOrDefault(what) + 1;

    [GeneratedRegex(
        """(?<=\A|["'(\s])[^\s"'()<>]{0,200}?/content/(?:images|media|files)/[^\s"'<>\\?#]{1,500}\.\w{2,5}""",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex FileUrl();
}
