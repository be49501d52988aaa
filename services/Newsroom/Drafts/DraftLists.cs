using System.Globalization;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.Planning;
using Broadsheet.Site.Terms;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Newsroom.Drafts;

/// <summary>Lists the drafts that the request's actor reaches.</summary>
internal sealed class DraftLists(DocumentCollection<Draft> drafts, DraftSections sections, Actor actor, UiText text)
{
    public const int MaxLimit = 200;

    public async Task<Result<DraftListPage>> ListAsync(DraftFilter filter, CancellationToken cancellation)
    {
        if (
            filter.Limit is < 1 or > MaxLimit
            || SelectView(filter.View) is not { } view
            || ParsePosition(filter.After) is not { } position
        )
            return new Problem(text["draft.error.filter", MaxLimit]);
        var found = new List<Draft>();
        var mentioning = filter.View == "waiting" ? await ListMentioningAsync(filter, cancellation) : [];
        // A tenth more, so that a few blank drafts cost no second read.
        for (var size = filter.Limit + 1 + filter.Limit / 10; ; size *= 2)
        {
            var read = await drafts.ListAsync(
                new([.. view, .. SelectPlans(filter), Draft.ByChanged.AtMost(position.Changed)])
                {
                    OrderBy = Draft.ByChanged,
                    IsDescending = true,
                    Limit = size,
                },
                cancellation
            );
            var page = read.UnionBy(mentioning.Where(draft => draft.Changed <= position.Changed), draft => draft.Id)
                .OrderByDescending(draft => draft.Changed)
                .ThenBy(draft => draft.Id, StringComparer.Ordinal)
                .Take(size)
                .ToList();
            await sections.PrepareAsync(page.Where(draft => draft.ArticleId is not null && Matches(draft, filter)));
            foreach (var draft in page)
            {
                if (draft.Changed == position.Changed && string.CompareOrdinal(draft.Id, position.Id) <= 0)
                    continue;
                if (found.Count == filter.Limit)
                    return new DraftListPage(found, $"{position.Changed.ToUnixTimeMilliseconds()}_{position.Id}");
                position = (draft.Changed, draft.Id);
                if (
                    Matches(draft, filter)
                    && await sections.FollowAsync(draft, cancellation) is { } current
                    && actor.Reaches(current.SectionPath)
                )
                    found.Add(current);
            }
            if (page.Count < size)
                return new DraftListPage(found, null);
        }
    }

    /// <summary>The drafts with pending edits of these articles.</summary>
    public async Task<IReadOnlyList<Draft>> ListEditsAsync(
        IEnumerable<string> articleIds,
        CancellationToken cancellation
    ) =>
        [
            .. (await drafts.ListAsync(new(Draft.ByArticleId.In(articleIds.ToArray())), cancellation)).Where(draft =>
                DraftRules.OpenStates.Contains(draft.State) && actor.Reaches(draft.SectionPath)
            ),
        ];

    /// <summary>
    /// The draft in which somebody has changed an article's proposal or item in review; null if none.
    /// </summary>
    public async Task<Draft?> FindWireEditAsync(string articleId, bool isProposal) =>
        (await ListEditsAsync([articleId], CancellationToken.None)).FirstOrDefault(draft =>
            draft.Origin is { } origin
            && origin.Article != draft.Article
            && (isProposal ? origin.ProposalId : origin.ReviewTag) is not null
        );

    /// <summary>The drafts outside the bin that are planned for a period, in one read.</summary>
    public Task<List<Draft>> ListPlannedAsync(DateOnly since, DateOnly before, CancellationToken cancellation) =>
        ListReachedAsync(
            new([.. SelectPlans(new() { PlannedSince = since, PlannedBefore = before })])
            {
                OrderBy = Draft.ByPlannedDay,
            },
            cancellation
        );

    /// <summary>The drafts whose writers have missed their deadline, the longest overdue first.</summary>
    public async Task<List<Draft>> ListOverdueAsync(DateTimeOffset now, CancellationToken cancellation)
    {
        var due = await ListReachedAsync(
            new(Draft.ByDeadline.AtMost(now)) { OrderBy = Draft.ByDeadline },
            cancellation
        );
        return due.FindAll(draft => PlanRules.IsOverdue(draft, now));
    }

    private async Task<List<Draft>> ListReachedAsync(DocumentQuery<Draft> query, CancellationToken cancellation)
    {
        var listed = (await drafts.ListAsync(query, cancellation))
            .Where(draft => draft.State != DraftState.Binned)
            .ToList();
        await sections.PrepareAsync(listed);
        var reached = new List<Draft>();
        foreach (var draft in listed)
            if (await sections.FollowAsync(draft, cancellation) is { } current && actor.Reaches(current.SectionPath))
                reached.Add(current);
        return reached;
    }

    private async Task<List<Draft>> ListMentioningAsync(DraftFilter filter, CancellationToken cancellation)
    {
        var query = new DocumentQuery<Draft>(
            Draft.ByMentionedIds.GreaterThan(""),
            Draft.ByMentionedIds.Contains(actor.Id)
        );
        var found = await drafts.ListAsync(
            query.And([.. SelectPlans(filter)]) with
            {
                OrderBy = Draft.ByMentionedIds,
            },
            cancellation
        );
        return [.. found.Where(draft => MentionRules.WaitsFor(draft, actor.Id))];
    }

    private static IEnumerable<DocumentCondition<Draft>> SelectPlans(DraftFilter filter)
    {
        if (filter.AssigneeId is { } assigneeId)
            yield return Draft.ByAssigneeId.Is(assigneeId);
        if (filter.PlannedSince is { } first)
            yield return Draft.ByPlannedDay.AtLeast(PlanRules.Format(first));
        if (filter.PlannedBefore is { } end)
            yield return Draft.ByPlannedDay.LessThan(PlanRules.Format(end));
        if (filter.DeadlineSince is { } since)
            yield return Draft.ByDeadline.AtLeast(since);
        if (filter.DeadlineBefore is { } before)
            yield return Draft.ByDeadline.LessThan(before);
    }

    private DocumentCondition<Draft>[]? SelectView(string? view) =>
        view switch
        {
            null or "drafts" => [Draft.ByState.In(DraftRules.OpenStates)],
            "mine" => [Draft.ByOwnerId.Is(actor.Id), Draft.ByState.IsNot(DraftState.Binned)],
            "waiting" =>
            [
                Draft.ByWaitsFor.In(actor.May(Permissions.Publish) ? [actor.Id, Draft.AnyEditor] : new[] { actor.Id }),
            ],
            "bin" => [Draft.ByState.Is(DraftState.Binned)],
            _ => null,
        };

    private bool Matches(Draft draft, DraftFilter filter) =>
        actor.Reaches(draft.SectionPath)
        && (filter.View == "mine" || actor.Authorization is not null || !IsUntouched(draft))
        // The article has its shared draft, and pages have a list of their own.
        && (filter.View == "waiting" || !(draft.State == DraftState.Published && (draft.IsQuickFix || draft.IsPage)))
        && !(draft.Changed < filter.Since || draft.Changed >= filter.Before)
        && (filter.State is null || draft.State == filter.State)
        && (
            string.IsNullOrWhiteSpace(filter.Section)
            || SectionLimit.Includes(SectionLimit.ToPath(filter.Section.Split('/')), draft.SectionPath)
        )
        && (draft.OwnerName ?? "").Contains(filter.Owner ?? "", StringComparison.OrdinalIgnoreCase)
        && (string.IsNullOrWhiteSpace(filter.Text) || ContainsWords(draft, filter.Text));

    // It stays among its owner's drafts, because their device may have words for it that were typed offline.
    private static bool IsUntouched(Draft draft) =>
        draft is { Version: 0, State: DraftState.Draft, ArticleId: null, AssigneeId: null, Comments: [] }
        && draft is { Brief: null, PlannedDay: null, Deadline: null }
        && DraftArticle.IsBlank(draft.Article);

    private static bool ContainsWords(Draft draft, string words)
    {
        var article = DraftArticle.Parse(draft.Article);
        var content = string.Join(
            ' ',
            draft.Headline,
            DraftArticle.GetText(article["standfirst"]),
            System.Net.WebUtility.HtmlDecode(DraftArticle.GetText(article["body"]))
        );
        return words.Split(' ').All(word => content.Contains(word, StringComparison.OrdinalIgnoreCase));
    }

    private static (DateTimeOffset Changed, string Id)? ParsePosition(string? after) =>
        string.IsNullOrEmpty(after) ? (DateTimeOffset.MaxValue, "")
        : after.Split('_') is [{ Length: <= 14 } time, var id]
        && long.TryParse(time, NumberStyles.None, CultureInfo.InvariantCulture, out var milliseconds)
            ? (DateTimeOffset.FromUnixTimeMilliseconds(milliseconds), id)
        : null;
}
