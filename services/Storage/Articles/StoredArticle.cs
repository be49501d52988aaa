using System.Diagnostics.CodeAnalysis;
using System.Text.Json.Serialization;
using Broadsheet.Contracts;
using Broadsheet.Storage.Copies;
using Broadsheet.Stores.Backup;
using MongoDB.Bson;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// The current version of an article with the state that Storage keeps for it. Always written as a whole, as one row or
/// document.
/// </summary>
internal sealed record StoredArticle : ExtensibleRecord
{
    public string Id => Article.Id;

    /// <summary>The article, with version and path.</summary>
    [JsonConverter(typeof(SplitArticleConverter))]
    public required Article Article { get; init; }

    /// <summary>Time at which this version was stored.</summary>
    public required DateTimeOffset StoredAt { get; init; }

    /// <summary>
    /// Time stamps of the newest received copy of the shown text, even if it changed nothing. Older copies are ignored.
    /// </summary>
    public required CopyStamp Newest { get; init; }

    /// <summary>The id under which the shown copy was received; null if that is the id of the article.</summary>
    public string? Lead { get; init; }

    /// <summary>
    /// The rank of the shown copy. Null if its source gave no ranking data, or if an earlier release stored it.
    /// </summary>
    public SourceRank? Rank { get; init; }

    /// <summary>
    /// The latest copy from each other source. They are not shown; only the names of their sources are listed.
    /// </summary>
    public IReadOnlyList<SourceCopy> Others { get; init; } = [];

    /// <summary>Addresses and guids of the item from all its copies, see <see cref="Article.Names"/>.</summary>
    public IReadOnlyList<string> Names { get; init; } = [];

    /// <summary>Hash bands that find near copies, see <see cref="TextSignature.GetBands"/>.</summary>
    public IReadOnlyList<long> Bands { get; init; } = [];

    /// <summary>Time of the last pin order.</summary>
    public DateTimeOffset? PinOrdered { get; init; }

    /// <summary>Time of the last release from review that came with an edit.</summary>
    public DateTimeOffset? EditedInReview { get; init; }

    /// <summary>Time of acceptance of the last shown copy that named its readers, or made the article free.</summary>
    public DateTimeOffset? ReadersStated { get; init; }

    /// <summary>Time of the last order to kill or revive the article.</summary>
    public DateTimeOffset? KillOrdered { get; init; }

    /// <summary>Time of the order that killed its original, if it is killed for that reason alone.</summary>
    public DateTimeOffset? KilledWithOriginal { get; init; }

    /// <summary>The status that the article had when it was killed; null if it is not killed.</summary>
    public ArticleStatus? StatusBeforeKill { get; init; }

    /// <summary>The status that it had when its source withdrew it or it expired; null without such an order.</summary>
    public ArticleStatus? StatusBeforeOrder { get; init; }

    /// <summary>Whether an embargo hides an article that was public. It is stored as withdrawn meanwhile.</summary>
    public bool IsRecalled { get; init; }

    /// <summary>Its latest postponement or stop; null while it is public.</summary>
    public ArticleHold? Hold { get; init; }

    /// <summary>Whether it waited for an embargo, whose end is then its date whatever its source says.</summary>
    public bool IsScheduled { get; init; }

    /// <summary>Whether it first came from a feed or in a document, and not from a client of the article API.</summary>
    public bool IsFromSource { get; init; }

    /// <summary>True if the desk has released a copy from review.</summary>
    public bool? IsReleased { get; init; }

    /// <summary>The embargo of its source's latest copy, whatever time the desk has chosen.</summary>
    public DateTimeOffset? SourceEmbargo { get; init; }

    /// <summary>The running embargo, if the source's newest version leaves it out; otherwise null.</summary>
    public DroppedEmbargo? DroppedEmbargo { get; init; }

    /// <summary>The first version that readers got; 0 if none. Null if an earlier release stored the article.</summary>
    public int? FirstPublicVersion { get; init; }

    /// <summary>The lowest number for a further version, see <see cref="Backup.LostVersions"/>.</summary>
    public int? VersionFloor { get; init; }

    /// <summary>See <see cref="ArticleTimeline.Released"/>.</summary>
    public DateTimeOffset? Released { get; init; }

    /// <summary>See <see cref="ArticleTimeline.Drafted"/>.</summary>
    public DateTimeOffset? Drafted { get; init; }

    /// <summary>See <see cref="ArticleTimeline.HeldSince"/>. Null while <see cref="StoredAt"/> is that time.</summary>
    public DateTimeOffset? HeldSince { get; init; }

    /// <summary>See <see cref="ArticleTimeline.IsFileImport"/>.</summary>
    public bool? IsFileImport { get; init; }

    /// <summary>See <see cref="ArticleState.HasAssumedDate"/>.</summary>
    public bool? HasAssumedDate { get; init; }

    /// <summary>See <see cref="ArticleTimeline.BreakingSince"/>.</summary>
    public DateTimeOffset? BreakingSince { get; init; }

    /// <summary>See <see cref="ArticleTimeline.StoppedVersion"/>.</summary>
    public int? StoppedVersion { get; init; }

    /// <summary>See <see cref="ArticleTimeline.AppliedPlans"/>.</summary>
    public IReadOnlyList<string>? AppliedPlans { get; init; }

    /// <summary>See <see cref="ArticleState.ChangeIds"/>.</summary>
    public IReadOnlyList<string>? ChangeIds { get; init; }

    /// <summary>The version with the last edit, if later ones only pinned, linked or fetched pictures.</summary>
    public int? ContentVersion { get; init; }

    /// <summary>The last version that changed only the edition, or the names of renamed or merged terms.</summary>
    public int? RefiledVersion { get; init; }

    /// <summary>The last version in which readers had other words than now; null if there is none.</summary>
    public int? EarlierTextVersion { get; init; }

    /// <summary>The last version that changed the notes, or what readers read, see or hear; null if none did.</summary>
    public int? TextVersion { get; init; }

    /// <summary>The highest id that one of its tables has had; null if its text has not changed with tables.</summary>
    public int? LastTableId { get; init; }

    /// <summary>The ids of tables that were taken out and may come back, by a hash of their caption or labels.</summary>
    public Dictionary<string, int>? RemovedTables { get; init; }

    /// <summary>
    /// Media ids of members' pictures that the restricted article no longer has. A draft or a later request may bring
    /// one back in the first place.
    /// </summary>
    public IReadOnlyList<string>? FormerPictures { get; init; }

    /// <summary>The article as readers last had it, if it is withdrawn and was edited since.</summary>
    [JsonConverter(typeof(SplitArticleConverter))]
    public Article? LastPublic { get; init; }

    /// <summary>Whether the desk keeps the words; copies of sources are then proposals.</summary>
    public bool IsKeptByDesk { get; init; }

    /// <summary>Changes that are to be made later, the next one first, and those that were stopped.</summary>
    public IReadOnlyList<PlannedChange> Plans { get; init; } = [];

    /// <summary>
    /// Time of the next planned change or of the end of a pin, an embargo or the right to publish, in milliseconds
    /// since 1970. Null if nothing is planned. The store has an index on it.
    /// </summary>
    public long? Due =>
        new[]
        {
            Article.PinnedUntil,
            IsUnderEmbargo ? Article.Embargo : null,
            StatusBeforeOrder is null ? Article.Expires : null,
            Article.Status == ArticleStatus.Published ? Article.UnpublishAt : null,
            Plans.Where(plan => plan.Problem is null).Min(plan => (DateTimeOffset?)plan.Time),
        }
            .Min()
            ?.ToUnixTimeMilliseconds();

    /// <summary>The keys by which lists find the article.</summary>
    internal long[] FilterKeys => FilterKey.ForArticle(this);

    /// <summary>The key, person or source that made this version; null for Storage itself.</summary>
    public string? ChangedBy { get; init; }

    /// <summary>The reason for this version, for the desk.</summary>
    public string? ChangeNote { get; init; }

    /// <summary>Media that an unfinished erasure has yet to look at; null before and after it.</summary>
    public IReadOnlyList<string>? MediaToErase { get; init; }

    /// <summary>Media that an erased killed article had, because a restore may bring them back.</summary>
    public IReadOnlyList<string>? ErasedMedia { get; init; }

    /// <summary>Whether this version's event was handed to the bus.</summary>
    public bool Announced { get; init; }

    /// <summary>Only written, and only to MongoDB, which stamps it with its own time for backups.</summary>
    [SuppressMessage("Performance", "CA1822", Justification = "The driver maps no static property.")]
    internal BsonTimestamp Written => MongoWriteJournal.Unstamped;

    internal int NextVersion => Math.Max(Article.Version + 1, VersionFloor ?? 0);

    /// <summary>Whether readers ever got a version. No other service is told of the article before.</summary>
    internal bool WasPublic => FirstPublicVersion != 0;

    /// <summary>Whether readers get this version.</summary>
    internal bool IsPublic => WasPublic && !IsRecalled && Article is { Status: ArticleStatus.Published, Kill: null };

    /// <summary>Whether it waits for Storage to end its embargo, which may be after that time.</summary>
    internal bool IsUnderEmbargo =>
        IsRecalled
        || (
            Article is { Status: ArticleStatus.Published, Kill: null, Embargo: { } end }
            && (StoredAt < end || !WasPublic)
        );

    /// <summary>Whether a change that was made to a version still fits this one.</summary>
    internal bool HasContentOf(int version) =>
        version >= (ContentVersion ?? Article.Version) && version <= Article.Version;

    /// <summary>
    /// The article with the status that desk and source gave it. A kill or a recall masks that status as withdrawn.
    /// Rules decide on the unmasked article, so that their result holds when the kill or the embargo ends.
    /// </summary>
    internal StoredArticle Unmask() =>
        this with
        {
            Article = Article with
            {
                Status = IsRecalled ? ArticleStatus.Published : StatusBeforeKill ?? Article.Status,
            },
        };

    /// <summary>The reverse of <see cref="Unmask"/>.</summary>
    internal StoredArticle Mask(DateTimeOffset now)
    {
        var isKilled = Article.Kill is not null;
        var isRecalled = !isKilled && WasPublic && IsHeld(now);
        return this with
        {
            Article = isKilled || isRecalled ? Article with { Status = ArticleStatus.Withdrawn } : Article,
            StatusBeforeKill = isKilled ? Article.Status : null,
            IsRecalled = isRecalled,
        };
    }

    /// <summary>This version for other services: a withdrawn one has no words that readers never had.</summary>
    internal Article ToPublic() =>
        LastPublic is null
            ? ArticleTimelines.AddMarking(this)
            : LastPublic with
            {
                Version = Article.Version,
                Status = Article.Status,
                Kill = Article.Kill,
                AlsoAs = Article.AlsoAs,
                FormerUrls = Article.FormerUrls,
            };

    /// <summary>Whether an embargo hides the article. Withdrawals are never delayed.</summary>
    public bool IsHeld(DateTimeOffset now) => Article.Status == ArticleStatus.Published && Article.Embargo > now;

    /// <summary>The id under which the shown copy is received.</summary>
    internal string ShownId => Lead ?? Id;

    /// <summary>Ids under which the copies of other sources are received.</summary>
    internal IEnumerable<string> Copies =>
        Others.Select(other => other.Article.Id).Append(Lead).OfType<string>().Where(id => id != Id);

    /// <summary>
    /// The rank of the shown copy. An unknown rank has no names, because other copies may have given them.
    /// </summary>
    internal SourceRank Standing => Rank ?? new SourceRank();

    /// <summary>
    /// Copies that no longer match the article and must be stored as articles of their own. Not persisted.
    /// </summary>
    internal IReadOnlyList<SourceCopy> Parted { get; init; } = [];

    /// <summary>The latest copy with this id, or the shown copy if there is none.</summary>
    internal Article CopyOf(string id) => Others.FirstOrDefault(other => other.Article.Id == id)?.Article ?? Article;

    /// <summary>The rank of the copy with this id, or of the shown copy if there is none.</summary>
    internal SourceRank RankOf(string id) =>
        Others.FirstOrDefault(other => other.Article.Id == id)?.Standing ?? Standing;

    /// <summary>Whether a copy received under this id belongs to the article.</summary>
    public bool Has(string id) => id == Id || Copies.Contains(id);

    /// <summary>A receipt with version and URL. It answers no acceptance, hence the empty id.</summary>
    internal ArticleStored ToReceipt() =>
        new()
        {
            ReceiptId = Guid.Empty,
            ArticleId = Id,
            Version = Article.Version,
            Path = Article.Path!,
            StoredAt = StoredAt,
        };

    /// <summary>This version for the history, without what only the current one needs.</summary>
    internal StoredArticle ToEarlierVersion() => this with { Others = [], Bands = [], Plans = [], LastPublic = null };

    /// <summary>The article as somebody wants it, and why.</summary>
    internal StoredArticle Change(Article article, string? by, string? note) =>
        this with
        {
            Article = article,
            ChangedBy = by,
            ChangeNote = note,
        };

    /// <summary>
    /// Increases with each write. A write succeeds only if the stored revision is the one that it is based on.
    /// </summary>
    public int Revision { get; init; } = 1;
}
