using Broadsheet.Contracts;
using Broadsheet.Gateway.Limits;
using Broadsheet.Gateway.Reads;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site.Sponsors;

namespace Broadsheet.Gateway.Routing;

/// <summary>
/// Counts a click on a sponsor, and redirects to it. It works after the last day too, because mail is read late.
/// </summary>
internal sealed class SponsorLinks(SiteRecords records, DailyReadCounter days, ClientLimits limits, PageEndpoint pages)
{
    public Task HandleRequestAsync(HttpContext context)
    {
        if (records.Find<Sponsor>(SiteRecordKinds.Sponsor, (string)context.GetRouteValue("id")!) is not { } sponsor)
            return pages.HandleRequestAsync(context);
        // A browser may prefetch the link as the button goes down, and then ask again.
        if (context.Request.Headers.ContainsKey("Sec-Purpose"))
        {
            context.Response.StatusCode = StatusCodes.Status403Forbidden;
            return Task.CompletedTask;
        }
        if (Readers.IsOpeningPage(context.Request) && limits.Allows(context, RateLimitKind.Service))
            days.CountSponsor(sponsor.Id, isClick: true);
        context.Response.Redirect(sponsor.Url);
        return Task.CompletedTask;
    }
}
