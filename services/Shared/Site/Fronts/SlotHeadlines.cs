using System.Security.Cryptography;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;

namespace Broadsheet.Site.Fronts;

/// <summary>
/// A slot's own headline rewords that of its article. It gives way when the article gets another headline or is
/// retracted, until an editor confirms it.
/// </summary>
public static class SlotHeadlines
{
    private const int BasisBytes = 8;

    /// <summary>The <see cref="FrontSlot.HeadlineBasis"/> of a headline that is written for the article now.</summary>
    public static string GetBasis(Article article)
    {
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes($"{article.IsRetracted()} {article.Headline}"));
        return Convert.ToHexStringLower(hash, 0, BasisBytes);
    }

    /// <summary>Whether the slot has a headline that readers must not get. Without a basis, the notes decide.</summary>
    public static bool IsOutdated(FrontSlot slot, Article article)
    {
        if (slot.Headline is null)
            return false;
        return slot.HeadlineBasis is { } basis
            ? basis != GetBasis(article)
            : article.Notes.Any(note => note.Kind is ArticleNoteKind.Correction or ArticleNoteKind.Retraction);
    }

    /// <summary>The live and scheduled slots that have their own headline for an article.</summary>
    public static IEnumerable<(string FrontId, FrontSlot Slot)> List(
        SiteRecords records,
        string articleId,
        DateTimeOffset now
    )
    {
        foreach (var (id, front) in records.List<Front>(SiteRecordKinds.Front))
        {
            var planned = front.Planned.Where(launch => launch.At > now).SelectMany(launch => launch.Slots);
            var slots = front
                .GetSlots(now)
                .Concat(planned)
                .Where(slot => slot.ArticleId == articleId && slot.Headline is not null && !(slot.Until <= now));
            foreach (var slot in slots.DistinctBy(slot => slot.Headline))
                yield return (id, slot);
        }
    }

    /// <summary>The notice for the sender of a change that outdates such headlines; null if it outdates none.</summary>
    public static IEnumerable<ChangeNotice> DescribeChange(
        SiteRecords records,
        Article before,
        Article after,
        DateTimeOffset now
    ) =>
        List(records, before.Id, now)
            .Where(found => IsOutdated(found.Slot, after) && !IsOutdated(found.Slot, before))
            .Select(found => found.FrontId)
            .Distinct()
            .Select(DescribeOutdated);

    private static ChangeNotice DescribeOutdated(string frontId) =>
        new ChangeNotice(
            $"The front at {FrontId.GetPath(frontId)} has its own headline for this article. "
                + "That gives way to the article's until an editor confirms it."
        ).WithCode(ChangeNotice.FrontHeadlineOutdated, ("front", frontId));
}
