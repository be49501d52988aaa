using Broadsheet.Formats.Text;
using Broadsheet.Text;

namespace Broadsheet.Formats.Archives.WordPress;

/// <summary>The first pass over an export: places of items, and the small lists that posts refer to.</summary>
internal sealed class WordPressIndex
{
    private const int MaxSkippedTypes = 100;

    private readonly Dictionary<long, (FileRange Range, bool IsPublished)> guids = [];
    private readonly Dictionary<DateOnly, TimeSpan> offsets = [];
    private readonly ArchiveOptions options;
    private DateOnly[] days = [];

    public WordPressIndex(ArchiveFile file, ArchiveOptions options, CancellationToken cancellation)
    {
        this.options = options;
        Parser = new WxrParser(file);
        Media = new WordPressMedia(Parser);
        foreach (var range in WxrScanner.Scan(file, cancellation))
        {
            var element = Parser.Parse(range);
            if (element.Name == "item")
                Add(new WxrItem(element), range);
            else if (element.Name is "wp:category" or "wp:tag" or "wp:term")
                Terms.Declare(element);
            else if (element.Name == "wp:author")
                Authors.Declare(element);
            else if (element.Name == "generator" && element.Text.StartsWith("Broadsheet ", StringComparison.Ordinal))
                Authors.KeepAllNames();
            else if (
                element.Name is "title" or "link" or "description" or "language" or "pubDate" or "wp:base_blog_url"
            )
                Channel.TryAdd(element.Name, TitleText.Read(element.Text));
        }
        Media.Complete(Home ?? Archive.UnknownSite, id => ById.TryGetValue(id, out var post) ? post.IsPublished : null);
        days = [.. offsets.Keys.Order()];
    }

    public WxrParser Parser { get; }

    public WordPressMedia Media { get; }

    public WordPressTerms Terms { get; } = new();

    public WordPressAuthors Authors { get; } = new();

    public WordPressMenu Menu { get; } = new();

    public Dictionary<string, string?> Channel { get; } = [];

    public List<FileRange> Pages { get; } = [];

    public List<FileRange> Posts { get; } = [];

    /// <summary>Posts and pages by their id.</summary>
    public Dictionary<long, (FileRange Range, bool IsPublished)> ById { get; } = [];

    /// <summary>Posts and pages by the hash of an old URL without a query.</summary>
    public Dictionary<long, FileRange> ByUrl { get; } = [];

    public Dictionary<long, FileRange> ReusableBlocks { get; } = [];

    /// <summary>The tables of TablePress, by the ids that posts give.</summary>
    public Dictionary<string, FileRange> Tables { get; } = [];

    /// <summary>Numbers of the items that are no entries, by their type.</summary>
    public Dictionary<string, int> Skipped { get; } = [];

    /// <summary>Names of the custom fields that editors see and that nothing here reads.</summary>
    public SortedSet<string> UnusedFields { get; } = new(StringComparer.Ordinal);

    /// <summary>Likewise those of plugins and themes, which begin with an underscore.</summary>
    public SortedSet<string> UnusedHiddenFields { get; } = new(StringComparer.Ordinal);

    public int Comments { get; private set; }

    public Uri? Home =>
        field ??= ArchiveUrl.ToHome(Channel.GetValueOrDefault("link"))
            ?? ArchiveUrl.ToHome(Channel.GetValueOrDefault("wp:base_blog_url"))
            ?? ArchiveUrl.ToHome(options.SiteUrl?.AbsoluteUri);

    public WxrItem Read(FileRange range) => new(Parser.Parse(range));

    /// <summary>Whether an item may use its guid. Copies share one; the first published post keeps it.</summary>
    public bool OwnsGuid(string guid, FileRange range) => guids[ArchiveUrl.Hash(guid)].Range == range;

    /// <summary>A local time of the site. The export names no zone, but nearby days show the offset.</summary>
    public DateTimeOffset ToUtc(DateTime local)
    {
        var day = DateOnly.FromDateTime(local);
        var at = Array.BinarySearch(days, day) is var found && found >= 0 ? found : ~found;
        var zone = options.TimeZone ?? TimeZoneInfo.Utc;
        var offset = zone.GetUtcOffset(local);
        if (days.Length > 0)
        {
            var near = days.Skip(at - 1).Take(2).MinBy(other => Math.Abs(other.DayNumber - day.DayNumber));
            // A zone that agrees with the export also knows when its clocks change.
            if (offsets[near] != zone.GetUtcOffset(near.ToDateTime(new TimeOnly(12, 0))))
                offset = offsets[near];
        }
        return new DateTimeOffset(local - offset, TimeSpan.Zero);
    }

    private void Add(WxrItem item, FileRange range)
    {
        Comments += item.Element.Children.Count(child => child.Name == "wp:comment");
        if (
            item.FindTime("wp:post_date") is { } local
            && local - item.FindTime("wp:post_date_gmt") is { TotalHours: >= -14 and <= 14 } offset
        )
            offsets[DateOnly.FromDateTime(local)] = offset;
        if (item.Type == "attachment")
        {
            if (!Media.Add(item, range, Home ?? Archive.UnknownSite))
                Skip("attachment without a file");
        }
        else if (item.Type == "wp_block")
            ReusableBlocks[item.Id] = range;
        else if (item.Type is "guest-author" or "guest_author")
            Authors.DeclareGuest(item);
        else if (item.Type == "nav_menu_item")
            Menu.Add(item);
        else if (item.Type == "tablepress_table")
            foreach (var id in item.ListValues("_tablepress_export_table_id"))
                Tables[id] = range;
        else if (WordPressPlugins.AccessRules.Contains(item.Type) || WordPressPlugins.Records.IsMatch(item.Type))
            Skip(item.Type);
        else if (item.Status == "auto-draft" && item.Element.Find("content:encoded") is null)
            Skip("empty automatic draft");
        else
            AddPost(item, range);
    }

    private void AddPost(WxrItem item, FileRange range)
    {
        var guid = PlainText.ToLine(item.Element.Find("guid"));
        var guidKey = ArchiveUrl.Hash(guid ?? "");
        var isTaken = guids.TryGetValue(guidKey, out var owner);
        // Exports that were joined may overlap.
        if (
            guid is not null
            && isTaken
            && ById.TryGetValue(item.Id, out var same)
            && item.Id != 0
            && same.Range == owner.Range
        )
        {
            Skip("repeated post");
            return;
        }
        var place = (range, IsPublished: item.IsPublished && item.Type == "post");
        if (!isTaken || (place.IsPublished && !owner.IsPublished))
            guids[guidKey] = place;
        (item.Type == "page" ? Pages : Posts).Add(range);
        if (item.Id != 0)
            ById.TryAdd(item.Id, (range, item.IsPublished));
        // A post's present URL outranks the former URL of another.
        foreach (var (position, url) in WordPressUrls.ListPermalinks(item, Home ?? Archive.UnknownSite).Index())
            if (url.Query.Length == 0 && ArchiveUrl.Hash(ArchiveUrl.ToKey(url)) is var key)
                ByUrl[key] = position == 0 && item.IsPublished ? range : ByUrl.GetValueOrDefault(key, range);
        foreach (var name in item.Fields.Select(field => field.Key).Where(WordPressPosts.IsUnusedField))
        {
            var names = name[0] == '_' ? UnusedHiddenFields : UnusedFields;
            if (names.Count < MaxSkippedTypes && item.FindValue(name) is not null)
                names.Add(PlainText.Truncate(name, 60));
        }
        if (item.Type != "page")
        {
            Terms.Use(item);
            Authors.Use(item);
        }
    }

    private void Skip(string type)
    {
        type = Skipped.Count < MaxSkippedTypes || Skipped.ContainsKey(type) ? PlainText.Truncate(type, 60) : "other";
        Skipped[type] = Skipped.GetValueOrDefault(type) + 1;
    }
}
