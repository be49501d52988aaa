using Broadsheet.Contracts;
using Broadsheet.Storage.Copies;

namespace Broadsheet.Storage.Articles;

/// <summary>Describes a decision for the sender of the change, by comparing the article before and after it.</summary>
internal static class ChangeEffects
{
    /// <summary>The effects of a copy that a client sends.</summary>
    public static ChangeReport DescribeCopy(
        StoredArticle before,
        StoredArticle after,
        ArticleReceived copy,
        DateTimeOffset now
    )
    {
        var sent = copy.Article;
        if (before.Article.Kill is not null)
            return new() { Refusal = ArticleDecision.DescribeKilled(before) };
        if (RestrictionConflicts.IsOpen(after, sent.Id))
            return new()
            {
                Notice =
                    $"restrictedTo: not applied, because article {after.Id} has this text from another source, for "
                    + $"other readers. An editor decides: /api/articles/{after.Id}/proposals",
            };
        if (ReferenceEquals(before, after))
            return new()
            {
                Notice =
                    $"Your text is from {sent.Updated:u}, the current version from {before.Newest.Updated:u}. "
                    + "The older text is not shown; leave updated out to replace the newer one.",
            };
        if (
            !before.IsKeptByDesk
            || copy.Origin is { IsDesk: true } or { Edit: not null }
            || sent.Status == ArticleStatus.Withdrawn
        )
            return Describe(
                before,
                after,
                sent,
                isWhole: sent.Status == ArticleStatus.Published && sent.Id == after.ShownId,
                now
            );
        return new()
        {
            Notice = after.Others.Any(other => other.IsProposal && other.Article.Id == sent.Id)
                ? $"The desk keeps this article. Your text waits as a proposal: /api/articles/{after.Id}/proposals"
                : "The desk keeps this article, and has seen your text before.",
        };
    }

    /// <summary>The effects of a change that was made or planned.</summary>
    public static ChangeReport Describe(
        StoredArticle before,
        StoredArticle after,
        Article sent,
        bool isWhole,
        DateTimeOffset now,
        bool mergesPlans = false
    )
    {
        // A plan that has taken the change in has another text, and is not new.
        var plan = after.Plans.FirstOrDefault(plan =>
            !before.Plans.Any(old => ReferenceEquals(old.To, plan.To) || (mergesPlans && old.Id == plan.Id))
        );
        List<string> cleared = isWhole ? [.. FindCleared(before.Article, sent)] : [];
        var isLifted = before.Article.Embargo > now && !(after.Article.Embargo > now);
        if (isWhole && !(sent.Embargo > now) && (isLifted || PublishesPlannedText(before, after)))
            cleared.Add(ArticleMerge.Embargo);
        return new()
        {
            Cleared = cleared.Count > 0 ? cleared : null,
            Plan = plan?.Id,
            Notices = ChangeNotice.Append(
                FindStoppedPlans(before, after).Select(DescribeStopped),
                ListNotices(before, after, sent, plan, now)
            ),
        };
    }

    /// <summary>Warns if a new plan does not take the place of the one that its sender may have meant.</summary>
    public static string? DescribeMissedReplacement(StoredArticle before, ArticleEdit edit)
    {
        if (edit.Replaces is null || edit.Time is null || before.Plans.Any(plan => plan.Id == edit.Replaces))
            return null;
        if (before.AppliedPlans?.Contains(edit.Replaces) == true)
            return "The change that this one replaces was already made.";
        var fields = edit.Fields ?? ArticleMerge.FindChanges(before.Article, edit.Article);
        var other = before.Plans.FirstOrDefault(plan => plan.Problem is null && plan.GetFields().Any(fields.Contains));
        return other is null ? null : $"Another change of the same fields stays planned for {other.Time:u}.";
    }

    /// <summary>The plans that a change has stopped.</summary>
    public static IEnumerable<PlannedChange> FindStoppedPlans(StoredArticle before, StoredArticle after) =>
        after.Plans.Where(plan =>
            plan.Problem is not null && before.Plans.Any(old => old.Id == plan.Id && old.Problem is null)
        );

    /// <summary>Members that the current version has and the stated article does not.</summary>
    internal static IReadOnlyList<string> FindCleared(Article current, Article stated) =>
        [
            .. new (string Name, bool IsCleared)[]
            {
                ("slug", current.Slug is not null && stated.Slug is null),
                ("standfirst", current.Standfirst is not null && stated.Standfirst is null),
                ("bylines", current.Bylines.Count > 0 && stated.Bylines.Count == 0),
                ("dateline", current.Dateline is not null && stated.Dateline is null),
                ("pictures", current.Pictures.Count > 0 && stated.Pictures.Count == 0),
                ("videos", current.Videos.Count > 0 && stated.Videos.Count == 0),
                ("audio", current.Audio.Count > 0 && stated.Audio.Count == 0),
                ("topics", current.Topics.Count > 0 && stated.Topics.Count == 0),
                ("story", current.Story is not null && !StoryNames.IsGenerated(current.Story) && stated.Story is null),
                ("urgency", current.Urgency is not null && stated.Urgency is null),
                ("kind", current.Kind is not null && stated.Kind is null),
                ("liveEnded", current.LiveEnded is not null && stated.LiveEnded is null),
                ("keyPoints", current.KeyPoints is not null && stated.KeyPoints is null),
                ("metaTitle", current.MetaTitle is not null && stated.MetaTitle is null),
                ("metaDescription", current.MetaDescription is not null && stated.MetaDescription is null),
                ("sharePicture", current.SharePicture is not null && stated.SharePicture is null),
                ("canonicalUrl", current.CanonicalUrl is not null && stated.CanonicalUrl is null),
                ("noIndex", current.NoIndex is not null && stated.NoIndex is null),
                ("sponsoredBy", current.SponsoredBy is not null && stated.SponsoredBy is null),
                ("template", current.Template is not null && stated.Template is null),
                ("relatedIds", current.RelatedIds is not null && stated.RelatedIds is null),
                ("unpublishAt", current.UnpublishAt is not null && stated.UnpublishAt is null),
                ("section", !current.Section.SequenceEqual(stated.Section)),
            }
                .Where(member => member.IsCleared)
                .Select(member => member.Name),
        ];

    private static bool PublishesPlannedText(StoredArticle before, StoredArticle after) =>
        before.Plans.Any(plan =>
            plan is { Problem: null, To.Embargo: not null }
            && ArticleMerge
                .FindChanges(before.Article, after.Article)
                .Except(ArticleMerge.FindChanges(plan.To, after.Article))
                .Any()
        );

    private static ChangeNotice DescribeStopped(PlannedChange plan) =>
        new ChangeNotice($"The plan {plan.Id} for {plan.Time:u} is stopped. {plan.Problem}").WithCode(
            ChangeNotice.PlanStopped,
            ("plan", plan.Id),
            ("time", $"{plan.Time:O}")
        );

    private static IEnumerable<string> ListNotices(
        StoredArticle before,
        StoredArticle after,
        Article sent,
        PlannedChange? plan,
        DateTimeOffset now
    )
    {
        var isPlannedText = plan is not null && (plan.Time == sent.Embargo || plan.Id == before.ShownId);
        var keptEnd = isPlannedText ? plan!.Time : after.Article.Embargo;
        if (sent is { Embargo: null, Status: ArticleStatus.Published } && keptEnd > now)
            yield return $"The embargo until {keptEnd:u} stays. To lift it, send \"embargo\": null.";
        if (plan is not null && isPlannedText && before.IsPublic)
            yield return $"The article is public, so readers keep its present text until {plan.Time:u}.";
        if (before.Plans.FirstOrDefault(old => old.Id == plan?.Id && old.Problem is null) is { } replaced)
            yield return $"This text replaces the one that was planned for {replaced.Time:u}.";

        if (after.IsPublic && plan is null && sent.Pictures.Max(picture => picture.Embargo) is { } end && end > now)
            yield return $"A picture is under embargo until {end:u}, so the article has come out without it.";
        if (sent.UnpublishAt <= now)
            yield return $"Its unpublishAt was {sent.UnpublishAt:u}, so readers do not get the article.";
        if (after.IsRecalled && !before.IsRecalled)
            yield return $"The article was public before. It is off the site until {after.Article.Embargo:u}.";
        if (after.StatusBeforeOrder is not null && before.StatusBeforeOrder is not null)
            yield return after.Article.Expires <= now
                ? "The article has expired, so readers do not get it."
                : "Its source has withdrawn the article, so readers do not get it.";
        if (
            sent
                .Notes.Except(before.Article.Notes)
                .Any(note =>
                    note.ShowChanges == true
                    && after.Article.Notes.Any(shown => shown.IsSameAs(note) && shown.Changes is null)
                )
        )
            yield return "showChanges shows nothing: it needs a new note, sent with or after a change of public words.";
    }
}
