using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Webhooks;

/// <summary>
/// Another site's hub, which the feeds name instead of the site's own (<c>Syndication:Hub</c>). It is told which feeds
/// changed, and reads them itself.
/// </summary>
internal sealed partial class OutsideHub(
    DeliverySender sender,
    IConfiguration configuration,
    IOptions<SiteOptions> site,
    TimeProvider time,
    ILogger<OutsideHub> logger
)
{
    private const int MaxTopics = 300;
    private static readonly string[] FeedFiles = ["feed.xml", "feed.atom", "feed.json"];
    private static readonly TimeSpan LongestPause = TimeSpan.FromHours(1);

    private readonly Uri? address = Uri.TryCreate(configuration["Syndication:Hub"], UriKind.Absolute, out var hub)
        ? hub
        : null;

    private readonly HashSet<string> changedLists = [];
    private DateTimeOffset nextPing;
    private int failures;

    public bool IsConfigured => address is not null;

    /// <summary>Notes changed lists by their cache tags.</summary>
    public void MarkChanged(IEnumerable<string> tags)
    {
        if (address is not null)
            lock (changedLists)
                changedLists.UnionWith(tags.Select(FindList).OfType<string>());
    }

    /// <summary>Tells the hub of changes. A failed ping is repeated after a pause that doubles each time.</summary>
    /// <returns>Whether the hub knows all changes that were noted before the call.</returns>
    public async Task<bool> PingIfDueAsync(CancellationToken cancellation)
    {
        if (address is null || time.Now() < nextPing)
            return false;
        List<string> lists;
        bool isAll;
        lock (changedLists)
        {
            lists = [.. changedLists.Take(MaxTopics / FeedFiles.Length)];
            // Before the ping: a list that changes meanwhile needs another one.
            changedLists.ExceptWith(lists);
            isAll = changedLists.Count == 0;
        }
        if (lists.Count == 0)
            return true;
        var topics = lists.SelectMany(list => FeedFiles.Select(file => site.Value.AddressOf($"{list}/{file}")));
        var attempt = await sender.PingAsync(address, topics, cancellation);
        if (attempt.IsAccepted)
        {
            failures = 0;
            return isAll;
        }
        lock (changedLists)
            changedLists.UnionWith(lists);
        Log.Failed(logger, address.Host, attempt.Error);
        nextPing = time.Now() + Backoff.GetPause(++failures, TimeSpan.FromSeconds(5), LongestPause);
        return false;
    }

    /// <summary>
    /// Address of a list by its cache tag, without a slash at its end: <c>section:news/politics</c> is
    /// <c>/news/politics</c>, <c>topic:fa/owls</c> is <c>/fa/topics/owls</c>. Null for a tag that has no feed.
    /// </summary>
    internal static string? FindList(string tag) =>
        tag.Split(':', 2) switch
        {
            ["feed"] => "",
            ["edition", "first"] => null,
            ["edition" or "section", var path] => "/" + path,
            [("topic" or "author") and var kind, var name] => name.Split('/', 2) is [var edition, var own]
                ? $"/{edition}/{kind}s/{own}"
                : $"/{kind}s/{name}",
            _ => null,
        };

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Could not notify the hub {Host} of changes: {Reason}")]
        public static partial void Failed(ILogger logger, string host, string? reason);
    }
}
