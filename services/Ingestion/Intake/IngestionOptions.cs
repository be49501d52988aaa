using System.ComponentModel.DataAnnotations;
using Broadsheet.Content.Pictures;
using Broadsheet.Contracts;
using Broadsheet.Fetching;
using Broadsheet.Text;

namespace Broadsheet.Ingestion.Intake;

/// <summary>Settings under <c>Ingestion</c>.</summary>
internal sealed class IngestionOptions : IValidatableObject
{
    /// <summary>
    /// An API key in addition to those in the store, at least 24 characters. If there is no key at all, the first start
    /// creates one.
    /// </summary>
    [MinLength(24, ErrorMessage = "it must have at least 24 characters; for example: openssl rand -hex 32")]
    public string? ApiKey
    {
        get;
        set => field = string.IsNullOrWhiteSpace(value) ? null : value;
    }

    /// <summary>
    /// Folder with sample articles, one JSON file each, in the format of <c>POST /api/articles</c>. They are loaded at
    /// a start if no article was ever accepted. Relative to the program unless absolute.
    /// </summary>
    public string? Samples { get; set; }

    /// <summary>
    /// First polling interval, until it is known how often the source publishes. Also the first pause after a failure.
    /// </summary>
    [Range(typeof(TimeSpan), "00:01:00", "1.00:00:00")]
    public TimeSpan PollEvery { get; set; } = TimeSpan.FromMinutes(15);

    /// <summary>
    /// Shortest automatic polling interval, however much a source publishes. An operator may set a shorter one.
    /// </summary>
    [Range(typeof(TimeSpan), "00:01:00", "1.00:00:00")]
    public TimeSpan ShortestPoll { get; set; } = TimeSpan.FromMinutes(5);

    /// <summary>Longest polling interval, however little a source publishes or however long it fails.</summary>
    [Range(typeof(TimeSpan), "00:01:00", "7.00:00:00")]
    public TimeSpan LongestPoll { get; set; } = TimeSpan.FromHours(24);

    /// <summary>Number of sources that are polled at the same time, and so of connections.</summary>
    [Range(1, 256)]
    public int PollsAtOnce { get; set; } = 32;

    /// <summary>Number of sources on one host that are polled at the same time.</summary>
    [Range(1, 16)]
    public int PollsPerHost { get; set; } = 2;

    /// <summary>Failures in a row, not counting outages, after which a source is paused until it is resumed.</summary>
    [Range(1, 1000)]
    public int FailuresBeforePause { get; set; } = 10;

    /// <summary>
    /// Processor time for reading one document: an article that was sent, or an item of a feed. A document that takes
    /// longer is rejected.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:00.1", "00:01:00")]
    public TimeSpan ReadingBudget { get; set; } = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Processor time for reading a feed with all its items in one poll. Further items are left out, and the source is
    /// polled less often.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:00.5", "00:10:00")]
    public TimeSpan FeedBudget { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Folder that is watched for article files, relative to the data folder unless absolute. Empty to switch this off.
    /// </summary>
    public string DropFolder { get; set; } = "drop";

    /// <summary>
    /// Review policy of the drop folder: review-doubtful, review-all or explicit-only. Without it, every article waits
    /// for an editor, but exports of WordPress and Ghost are imported.
    /// </summary>
    public string? DropPolicy
    {
        get;
        set => field = string.IsNullOrWhiteSpace(value) ? null : value;
    }

    /// <summary>
    /// Agency profile of the drop folder, such as reuters. Without it, the format of each file decides.
    /// </summary>
    public string? DropProfile
    {
        get;
        set => field = string.IsNullOrWhiteSpace(value) ? null : value;
    }

    /// <summary>Review policies of the drop folder's subfolders, by their name.</summary>
    public Dictionary<string, string> DropPolicies { get; set; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Agency profiles of the drop folder's subfolders, by their name.</summary>
    public Dictionary<string, string> DropProfiles { get; set; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>
    /// Time after which an item that still waits for review is rejected. A rejected item is deleted after the same time
    /// again.
    /// </summary>
    [Range(typeof(TimeSpan), "01:00:00", "3650.00:00:00")]
    public TimeSpan ReviewRetention { get; set; } = TimeSpan.FromDays(30);

    /// <summary>
    /// Time after an article's last change at which its receipt is reduced to what detects duplicates.
    /// </summary>
    [Range(typeof(TimeSpan), "01:00:00", "3650.00:00:00")]
    public TimeSpan ReceiptRetention { get; set; } = TimeSpan.FromDays(90);

    /// <summary>Largest export of WordPress or Ghost that is imported, in bytes.</summary>
    [Range(1_024, 20_000_000_000)]
    public long LargestExport { get; set; } = 2_000_000_000;

    /// <summary>Subscriptions to hubs, which push the changes of feeds.</summary>
    public WebSubOptions WebSub { get; set; } = new();

    /// <summary>Interval between checks of a mirror that is reachable.</summary>
    [Range(typeof(TimeSpan), "00:00:01", "1.00:00:00")]
    public TimeSpan MirrorCheckEvery { get; set; } = TimeSpan.FromMinutes(5);

    /// <summary>Limits of requests to other sites.</summary>
    public FetchOptions Fetch { get; set; } = new();

    /// <summary>Limits of importing pictures.</summary>
    public PictureOptions Pictures { get; set; } = new();

    /// <summary>The policy of a path within the drop folder. Its first folder counts.</summary>
    public SourcePolicy FindDropPolicy(string path)
    {
        var name = path.Split(Path.DirectorySeparatorChar)[0];
        return new(
            DropPolicies.GetValueOrDefault(name) ?? DropPolicy,
            DropProfiles.GetValueOrDefault(name) ?? DropProfile
        )
        {
            Sender = SenderKind.DropFolder,
        };
    }

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext) =>
        from name in DropPolicies.Keys.Union(DropProfiles.Keys).Prepend(".")
        let problem = FindDropPolicy(name).FindProblem()
        where problem is not null
        select new ValidationResult(
            $"The drop folder{(name == "." ? "" : $"'s subfolder {name}")} has an unknown {problem.Detail}"
        );
}
