using Broadsheet.Content.Pictures;
using Broadsheet.Contracts;
using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;
using Broadsheet.Text;

namespace Broadsheet.Ingestion.Policy;

/// <summary>
/// Decides for every item, after any parser: publish, embargo until a time, or review. A pure function. Explicit fields
/// win over words. A guess from words never withdraws an article, replaces a headline or deletes prose.
/// </summary>
internal static class PublicationPolicy
{
    /// <param name="draft">The item as its parser reported it.</param>
    /// <param name="source">The settings of its source, drop folder or key.</param>
    /// <param name="timeZone">The publication's zone, for notices whose sender has no known one.</param>
    /// <param name="now">Present time.</param>
    /// <param name="feed">URL of its feed, whose country may tell the sender's zone.</param>
    public static PolicyDecision Decide(
        ArticleDraft draft,
        SourcePolicy source,
        string? timeZone,
        DateTimeOffset now,
        Uri? feed = null
    )
    {
        // An explicit kill never waits for a person.
        if (draft.Status == ArticleStatus.Withdrawn)
            return new(draft);
        draft = FutureDateRule.Apply(draft.AddDoubt(OrderRule.CheckTypes(draft)), now);
        var decision = new PolicyDecision(draft);
        if (!draft.IsVerbatim)
        {
            var profile = AgencyProfile.Find(source.Profile ?? draft.Agency);
            var place = (NewsAgency.Find(draft.SourceName) ?? NewsAgency.Find(source.Profile))?.Place
                ?? SourcePlace.Find(feed, null);
            draft = profile is null ? draft : AgencyConventions.Apply(draft, profile);
            decision =
                source.Policy == SourcePolicy.ExplicitOnly
                    ? new(draft)
                    : PublicationZone.Assume(timeZone, () =>
                        SourcePlace.Assume(place, () => ReadWords(draft, profile, now))
                    );
        }
        draft = decision.Draft.EditorNotes.Aggregate(decision.Draft, (rest, note) =>
            rest.AddRemoval("the note to editors", note)
        );
        return decision with { Draft = ReadPhotos(draft.AddDoubt(PolicyHold.FindReason(draft, source)), now) };
    }

    // An editor who decides on the item anyway reads all instructions, because words cannot tell every embargo.
    private static ArticleDraft ReadPhotos(ArticleDraft draft, DateTimeOffset now)
    {
        var shown = new[] { now, draft.Embargo ?? default }.Max();
        if (draft.Doubts.Count > 0 || MayEmbargo(shown))
            return draft with
            {
                Doubts = [.. draft.Doubts, .. draft.PhotoInstructions.Select(PhotoInstructions.Describe).Distinct()],
            };
        return MayEmbargo(now)
            ? draft with
            {
                Pictures = [.. draft.Pictures.Select(picture => picture with { Embargo = shown })],
            }
            : draft;

        bool MayEmbargo(DateTimeOffset time) =>
            draft.PhotoInstructions.Any(one => PhotoInstructions.MayEmbargo(one, draft.FirstPublished, time));
    }

    private static PolicyDecision ReadWords(ArticleDraft draft, AgencyProfile? profile, DateTimeOffset now)
    {
        draft = EmbargoRule.Apply(draft, now);
        return OrderRule.FindKill(draft, profile) is { } kill
            ? new(
                draft.AddDoubt(
                    $"It may take an article back, but only its words say so: “{PlainText.Truncate(kill, 200)}”."
                ),
                OrderRule.ListSearches(draft)
            )
            : new(draft.AddDoubt(OrderRule.CheckHeadline(draft.Headline, profile)));
    }
}
