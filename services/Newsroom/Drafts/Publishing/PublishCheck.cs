using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;

namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>Everything that a person should know before a draft is published.</summary>
/// <param name="Version">The version of the draft that was checked.</param>
/// <param name="Checklist">Its faults, and advice.</param>
/// <param name="IsChanged">Whether it differs from its article.</param>
public sealed record PublishCheck(int Version, IReadOnlyList<ChecklistItem> Checklist, bool IsChanged)
{
    /// <summary>The stored article, as from <c>GET /api/articles/{id}</c>; absent for a new one.</summary>
    public ArticleDetails? Current { get; init; }

    /// <summary>The stored static page; absent for a new one, and for an article.</summary>
    public StaticPageReport? Page { get; init; }

    /// <summary>The embargo or the scheduled change that publishing keeps unless it is told otherwise.</summary>
    public DateTimeOffset? Time { get; init; }

    /// <summary>
    /// The reasons why the item waited in review, and the instructions of photos that readers do not have yet.
    /// Publishing needs <c>confirmsHolds</c> if there are any.
    /// </summary>
    public IReadOnlyList<string> Holds { get; init; } = [];

    /// <summary>
    /// The site's reading of a release time that the item does not state for certain; absent if none.
    /// </summary>
    public DateTimeOffset? SuggestedTime { get; init; }

    /// <summary>The notes of its scheduled change. Publishing keeps all but the <c>removedNotes</c>.</summary>
    public IReadOnlyList<ArticleNote> WaitingNotes { get; init; } = [];

    /// <summary>The scheduled change that publishing replaces; null if there is none.</summary>
    internal ListedPlan? Plan { get; init; }

    /// <summary>The end of its time on the site; null if it has none.</summary>
    internal DateTimeOffset? End { get; init; }

    /// <summary>The first end of a translation that waits for it; null if none has one.</summary>
    internal DateTimeOffset? TranslationEnd { get; init; }

    /// <summary>The original of a translation, while neither is on the site; null for other drafts.</summary>
    internal ArticleDetails? HiddenOriginal { get; init; }

    /// <summary>The section that publishing would create; absent if the site has the draft's.</summary>
    public string? NewSection { get; init; }

    /// <summary>Whether it can get a date in the past. A waiting article is dated when it comes out.</summary>
    internal bool MayBeDated => Current is null || (Current.State == ArticleStates.Published && ReviewTag is null);

    /// <summary>The article as the dry run has made it; null if there was none.</summary>
    internal Article? Preview { get; init; }

    /// <summary>The id that the article has or will have, unless the checklist stops it.</summary>
    internal string ArticleId => Current?.Id ?? Preview!.Id;

    internal ArticleAlert? StoredAlert => Current?.Article?["alert"].Deserialize<ArticleAlert>(JsonDefaults.Options);

    /// <summary>The fields to send.</summary>
    internal JsonObject Patch { get; init; } = [];

    /// <summary>The tag of the item in review that publishing releases; null if none waits.</summary>
    internal string? ReviewTag { get; init; }

    /// <summary>
    /// The fields in which publishing would undo what others did since the draft began; <c>status</c> for an article
    /// that is off the site.
    /// </summary>
    public IReadOnlyList<string> Conflicts { get; init; } = [];

    /// <summary>The changes that readers will get; absent for a new article.</summary>
    public VersionDifference? Difference { get; init; }

    /// <summary>Content that sanitising will remove or change, one sentence each.</summary>
    public IReadOnlyList<string> Changes { get; init; } = [];
}
