using Broadsheet.Contracts;

namespace Broadsheet.Gateway.Live;

/// <summary>
/// Recent events, for pages that reconnect. Anyone can read them, so a withdrawal deletes the events of its article or
/// post and keeps late ones out. Not thread-safe.
/// </summary>
internal sealed class LiveHistory(long startedAt)
{
    private const int MaxEvents = 1_000;
    private const int MaxSubjects = 20_000;
    private const string PostsTagPrefix = "posts:";

    private readonly List<LiveEvent> events = [];
    private readonly Dictionary<string, Subject> subjects = new(StringComparer.Ordinal);

    /// <summary>Time since which no event is missing, in milliseconds since 1970.</summary>
    public long CompleteSince { get; private set; } = startedAt;

    /// <summary>The events, in the order of their arrival.</summary>
    public IReadOnlyList<LiveEvent> Events => events;

    /// <summary>Deletes all events, because a withdrawal may have been missed.</summary>
    public void Clear(long now)
    {
        events.Clear();
        CompleteSince = now;
    }

    /// <summary>Records the withdrawals and revivals of a change. Call it before its events are added.</summary>
    public void RecordWithdrawals(PagesChanged changed)
    {
        var changedAt = changed.ChangedAt.ToUnixTimeMilliseconds();
        foreach (var tag in changed.Gone)
            if (ArticleTag.TryGetId(tag, out var id))
                Withdraw(
                    id,
                    changed.Withdrawn.Where(gone => gone.ArticleId == id).Max(gone => (int?)gone.Version),
                    changedAt
                );
            else if (changed.Posts.Count == 0 && tag.StartsWith(PostsTagPrefix, StringComparison.Ordinal))
                // The change does not say which post it was.
                if (events.RemoveAll(sent => sent.PostId is not null && PostsTagPrefix + sent.ArticleId == tag) > 0)
                    CompleteSince = Math.Max(CompleteSince, changedAt);
        foreach (var post in changed.Posts.Where(post => post.Html is null))
            events.RemoveAll(sent => sent.PostId == post.PostId && sent.Version < post.Revision);
        foreach (var tag in changed.Tags.Except(changed.Gone))
            if (
                ArticleTag.TryGetId(tag, out var id)
                && subjects.TryGetValue(id, out var article)
                && article.IsWithdrawn
            )
                // A revival that is too old to be news comes without a version.
                article.IsWithdrawn = changed
                    .Changes.Where(change => change.ArticleId == id)
                    .Max(change => (int?)change.Version)
                    is { } version
                    ? version < article.NextVersion
                    : changedAt <= article.ChangedAt;
    }

    /// <summary>Adds an event. False if it is repeated, outdated, or a post of a withdrawn article.</summary>
    public bool TryAdd(LiveEvent added)
    {
        if (added.PostId is not null && subjects.GetValueOrDefault(added.ArticleId) is { IsWithdrawn: true })
            return false;
        var subject = GetSubject(added.PostId ?? added.ArticleId, added.ChangedAt);
        if (added.Version < subject.NextVersion)
            return false;
        subject.NextVersion = added.Version + 1;
        events.Add(added);
        if (events.Count > MaxEvents)
        {
            CompleteSince = Math.Max(CompleteSince, events[0].ChangedAt);
            events.RemoveAt(0);
        }
        return true;
    }

    // A rebuild of the read model names no version.
    private void Withdraw(string id, int? version, long changedAt)
    {
        var article = GetSubject(id, changedAt);
        var isRevived = version + 1 < article.NextVersion;
        article.IsWithdrawn |= !isRevived;
        article.NextVersion = Math.Max(article.NextVersion, version ?? 0);
        events.RemoveAll(sent =>
            sent.ArticleId == id && (sent.PostId is null ? sent.Version < (version ?? int.MaxValue) : !isRevived)
        );
    }

    private Subject GetSubject(string id, long changedAt)
    {
        if (!subjects.TryGetValue(id, out var subject))
        {
            if (subjects.Count >= MaxSubjects)
                foreach (
                    var old in subjects
                        .OrderBy(known => (known.Value.IsWithdrawn, known.Value.ChangedAt))
                        .Take(MaxSubjects / 2)
                        .ToList()
                )
                    subjects.Remove(old.Key);
            subjects[id] = subject = new Subject();
        }
        subject.ChangedAt = Math.Max(subject.ChangedAt, changedAt);
        return subject;
    }

    /// <summary>The last known state of an article or post.</summary>
    private sealed class Subject
    {
        public int NextVersion { get; set; }

        public long ChangedAt { get; set; }

        public bool IsWithdrawn { get; set; }
    }
}
