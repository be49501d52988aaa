using Broadsheet.Content.Articles;
using Broadsheet.Contracts;
using Broadsheet.Formats.Archives;
using Broadsheet.Formats.Articles;
using Broadsheet.Site;
using Broadsheet.Text;

namespace Broadsheet.Ingestion.Imports;

/// <summary>
/// Cleans a post or page and decides where it goes. The text is the publication's own, so the rules for wire copy
/// (<see cref="Policy.PublicationPolicy"/>) do not apply.
/// </summary>
internal sealed class PostConverter(
    ImportOrder order,
    SiteOptions site,
    string? language,
    bool takesDrafts,
    DateTimeOffset now
)
{
    private const int MaxHeadline = 500;
    private static readonly Finding NewSlug = new Finding(
        "import.newSlug",
        "The new URL spells the slug differently. The old URL redirects."
    );

    // Generous, because nobody can send the post again in another form.
    private static readonly TimeSpan Budget = TimeSpan.FromSeconds(20);

    private readonly SourceDefaults defaults = ClientDefaults.Create(site, null) with
    {
        Language = language,
        Forgiving = true,
    };

    /// <summary>The id of a post's article. It is that of a feed's item which is sent to the API.</summary>
    public static string GetId(ArchivePost post) =>
        WebAddress.Resolve(post.Draft.Address) is var address && (post.Draft.Guid is not null || address is not null)
            ? ArticleIdentity.GetId("api", post.Draft.Guid, address, "", "")
            : DeriveId("post", post.Id);

    public static string GetId(string guid) => ArticleIdentity.GetId("api", guid, null, "", "");

    public static string DeriveId(string id, string purpose) => GetId($"{id} {purpose}");

    /// <summary>
    /// The post and its withheld passages. <paramref name="lost"/> gets the notes if it does not move.
    /// </summary>
    public List<ImportPost> Convert(ArchivePost post, List<ImportNote> lost)
    {
        var isRoutine = post.Notes.ToLookup(note => note.IsRoutine);
        var notes = isRoutine[false].Select(note => ToNote(note, post.Draft.Headline)).ToList();
        var posts = ListParts(post, notes).ToList();
        if (posts.Count == 0)
        {
            lost.AddRange(notes);
            return posts;
        }
        var renamed = notes.RemoveAll(note => note.Text.StartsWith("slug:", StringComparison.Ordinal));
        posts[0] = posts[0] with
        {
            Notes = notes,
            RoutineFindings =
            [
                .. isRoutine[true].Select(note => note.Finding),
                .. renamed > 0 ? [NewSlug] : Array.Empty<Finding>(),
            ],
            UnknownNames = post.IfHarmless is null ? [] : post.UnknownNames,
            IfHarmless = post.IfHarmless is { } open ? Convert(open, []) : [],
        };
        return posts;
    }

    public static ImportNote ToNote(ArchiveNote note, string? title) =>
        new(note.IsLoss ? ImportNote.Lost : ImportNote.Changed, title, note.Finding);

    private IEnumerable<ImportPost> ListParts(ArchivePost post, List<ImportNote> notes)
    {
        var (id, title) = (GetId(post), PlainText.ToLine(post.Draft.Headline, MaxHeadline));
        if (post.IsPage && order.IsArticlesOnly)
        {
            notes.Add(
                new(
                    ImportNote.Lost,
                    title,
                    new Finding("import.pageScope", "Importing a page needs a key with the scope operate.")
                )
            );
            yield break;
        }
        var draft = post.Draft with
        {
            Headline = title,
            Embargo = FindEmbargo(post.Draft),
            FirstPublished = post.Draft.FirstPublished ?? post.Draft.Embargo,
            FormerUrls = post.OldUrls,
        };
        if (title != PlainText.ToLine(post.Draft.Headline))
            notes.Add(
                new(
                    ImportNote.Changed,
                    title,
                    new Finding("import.cutHeadline", $"The headline was cut to {MaxHeadline} characters.")
                )
            );
        var (target, reason) = ChooseTarget(post, draft);
        if (target == ImportTarget.Draft && draft.Embargo is { } time)
            notes.Add(
                new(
                    ImportNote.Changed,
                    title,
                    new Finding("import.draftDate", $"A draft has no date. Give {time:u} when you publish it.")
                )
            );
        if (Clean(id, draft, target, reason, notes) is { } cleaned)
            yield return cleaned with
            {
                PagePath = post.IsPage ? string.Join('/', post.PagePath) : null,
                MissingAttachments = post.MissingAttachments,
                MissingMedia = post.MissingAttachments.Count,
            };
        if (post.WithheldHtml is null)
            yield break;
        var passages = draft with { Body = post.WithheldHtml, Pictures = [], Videos = [], Audio = [], FormerUrls = [] };
        var why = new Finding(
            "import.withheld",
            "These passages were for members or for mail only, or stood in the settings of a plugin. "
                + "The post is imported without them."
        );
        passages = passages with { Headline = PlainText.ToLine($"Withheld passages: {title}", MaxHeadline) };
        if (Clean(DeriveId(id, "withheld"), passages, ImportTarget.Review, why, notes) is { } withheld)
            yield return withheld;
    }

    // The normaliser would drop a date that is over two days ahead, and it does not decide about pages.
    private DateTimeOffset? FindEmbargo(ArticleDraft draft)
    {
        if (draft.Embargo > now)
            return draft.Embargo;
        return ArticleNormalizer.IsComing(draft.FirstPublished, now) ? draft.FirstPublished : null;
    }

    private (ImportTarget Target, Finding? Reason) ChooseTarget(ArchivePost post, ArticleDraft draft)
    {
        var isOpen = post.State is ArchiveState.Published or ArchiveState.Scheduled && draft.Doubts.Count == 0;
        var reason = post.Cause;
        if (reason is null && !isOpen)
            reason = Finding.Join(draft.Doubts.Select(Finding.Quote))
                ?? new Finding("import.notPublic", "It is not public.");
        if (post.IsPage && isOpen && order.HasPaidPosts == true)
            reason = PaidPostHold.Reason;
        else if (post.IsPage && isOpen && draft.Embargo is null)
            return (ImportTarget.Page, null);
        if (post.IsPage)
            return (
                ImportTarget.UnpublishedPage,
                (reason ?? new Finding("import.scheduled", "It is scheduled.")).Then(
                    new Finding("import.unpublishedPage", "The page is imported unpublished.")
                )
            );
        return post.State switch
        {
            ArchiveState.Draft when takesDrafts => (ImportTarget.Draft, reason),
            ArchiveState.Trashed when takesDrafts => (ImportTarget.Bin, reason),
            _ when !isOpen => (ImportTarget.Review, reason),
            _ when order.ReviewsAll => (
                ImportTarget.Review,
                new Finding("import.reviewAll", "Everything from this sender is reviewed.")
            ),
            _ => (ImportTarget.Article, null),
        };
    }

    private ImportPost? Clean(
        string id,
        ArticleDraft draft,
        ImportTarget target,
        Finding? reason,
        List<ImportNote> notes
    )
    {
        var changes = new List<string>();
        // Without its old URL the page shows no link to a source. With a guid the text is not cleaned twice.
        var own = draft with
        {
            Guid = id,
            Address = null,
            BodyBase = draft.BodyBase ?? WebAddress.Resolve(draft.Address),
            SourceName = null,
        };
        var cleaned = ReadingBudget.Run(Budget, () => ArticleNormalizer.ToArticle(own, defaults, now, changes));
        if (!cleaned.Ok)
        {
            notes.Add(new(ImportNote.Lost, draft.Headline, ImportNote.Reject(cleaned.Problem)));
            return null;
        }
        // A picture or a standfirst alone is a post too, unless the rest was lost.
        if (
            target == ImportTarget.Article
            && cleaned.Value is { Body: "", Videos: [], Audio: [] } empty
            && (empty is { Pictures: [], Standfirst: null or "" } || notes.Exists(note => note.Kind == ImportNote.Lost))
        )
            (target, reason) = (
                ImportTarget.Review,
                new Finding("import.empty", "It would be published without any text.")
            );
        if (target == ImportTarget.Article && order.HasPaidPosts == true && cleaned.Value.RestrictedTo is null)
        {
            target = ImportTarget.Review;
            reason = PaidPostHold.Reason;
        }
        var post = new ImportPost(cleaned.Value with { Id = id, Names = [] }, target)
        {
            Reason = reason?.ToString(),
            IsUndated = ArticleNormalizer.HasAssumedTimes(own, now),
        };
        if (reason is not null && !post.IsDraft())
            notes.Add(new(ImportNote.Review, draft.Headline, reason));
        if (ArticleNormalizer.DescribeExcessMedia(own) is { } excess)
            notes.Add(new(ImportNote.Lost, null, new Finding("import.excessMedia", "").Then(excess)));
        notes.AddRange(
            changes
                .Distinct()
                .Select(change => new ImportNote(ImportNote.Changed, draft.Headline, ImportNote.Adjust(change)))
        );
        return post;
    }
}
