using System.Globalization;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Layout;

namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>Puts the progress of an order into an editor's words.</summary>
internal static class OrderReports
{
    /// <param name="progress">The progress.</param>
    /// <param name="outage">The reason why the order is not finished; null if it is.</param>
    /// <param name="text">The editor's language.</param>
    public static PublishReport CreateReport(OrderProgress progress, Problem? outage, UiText text)
    {
        var outcome = progress.Outcome ?? PublishOutcomes.Pending;
        var rest = outage is null ? null : DescribeRest(progress, outage.Detail, text);
        return new(
            progress.ArticleId,
            progress.Headline,
            outcome,
            outcome == PublishOutcomes.Scheduled ? progress.Time : null,
            ChangeReport.JoinNotices([.. progress.Notices.Select(notice => Describe(notice, text)), rest])
        )
        {
            PageId = progress.Page?.Id,
            Url = progress.Page?.Url,
        };
    }

    /// <summary>Says what is left of an order, and why.</summary>
    public static string DescribeRest(OrderProgress progress, string? obstacle, UiText text) =>
        ChangeReport.JoinNotices(text[progress.Outcome is null ? "order.waits" : "order.restWaits"], obstacle)!;

    // The API names plans and fronts by their ids, and times in UTC.
    private static string Describe(ChangeNotice notice, UiText text)
    {
        return notice.Code switch
        {
            ChangeNotice.PlanStopped => text["publish.stopped", FormatTime()],
            ChangeNotice.AfterExpiry => text["release.missed", FormatTime()],
            ChangeNotice.AheadOfOriginal => text["release.ahead"],
            ChangeNotice.FrontHeadlineOutdated => text[
                "publish.frontOutdated",
                FrontLinks.GetName(notice.Arguments!["front"], text)
            ],
            _ => notice.Detail,
        };

        string FormatTime() =>
            text.FormatTime(DateTimeOffset.Parse(notice.Arguments!["time"], CultureInfo.InvariantCulture));
    }
}
