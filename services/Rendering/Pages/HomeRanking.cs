using Broadsheet.Contracts;

namespace Broadsheet.Rendering.Pages;

/// <summary>
/// The order of a home page. Pinned articles come first, then the newest. Urgency and the weight of the source count as
/// some hours earlier or later. The order depends on the articles alone and not on the clock, so that cached pages stay
/// correct.
/// </summary>
internal static class HomeRanking
{
    private const double HoursForWeight = 6;

    /// <summary>
    /// Sorts the most important first. <paramref name="weight"/> returns a source's weight by its name, usually 0.
    /// </summary>
    public static IReadOnlyList<Article> Rank(IEnumerable<Article> articles, Func<string, int> weight) =>
        [
            .. articles
                .Where(article => article.MayBePromoted() || article.Pin is not null)
                .DistinctBy(article => article.Id)
                .OrderBy(article => article.Pin ?? int.MaxValue)
                .ThenByDescending(article =>
                    article.FirstPublished.AddHours(
                        UrgencyHours(article.Urgency) + HoursForWeight * weight(article.Source.Name)
                    )
                )
                .ThenBy(article => article.Id, StringComparer.Ordinal),
        ];

    // IPTC urgency: 1 is the most urgent, 5 normal, 8 the least urgent; 9 is user-defined.
    private static double UrgencyHours(int? urgency) =>
        urgency switch
        {
            1 => 48,
            2 => 24,
            3 => 12,
            4 => 4,
            6 => -4,
            7 => -8,
            8 or 9 => -16,
            _ => 0,
        };
}
