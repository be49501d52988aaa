using Broadsheet.Hosting.Disk;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Layout;
using Microsoft.AspNetCore.Mvc;

namespace Broadsheet.Newsroom.Inbox;

/// <summary>The wire inbox: its page, and the parts of it that its script loads.</summary>
internal static class InboxRoutes
{
    private const string Item = "/{id:length(16)}/{kind:regex(^(review|proposal)$)}";
    private const int MaxDecisionBytes = 10_000;

    public static void AddInbox(this WebApplicationBuilder builder) =>
        builder.Services.AddScoped<InboxReader>().AddScoped<InboxDecider>();

    public static void MapInbox(this RouteGroupBuilder pages)
    {
        pages.MapGet("/inbox", ShowPageAsync).Require(Permissions.Publish);
        var api = pages.MapGroup("/api/inbox").Require(Permissions.Publish);
        api.MapGet("", ShowRowsAsync);
        api.MapGet(Item, ShowItemAsync);
        api.MapPost(Item, DecideAsync).AllowDiskReserve().WithMetadata(new RequestSizeLimitAttribute(MaxDecisionBytes));
    }

    private static async Task<IResult> ShowPageAsync(string? view, string? after, InboxReader reader)
    {
        var list = await reader.ListAsync(view == "rejected", after);
        return list.Ok ? PageResults.Render<InboxPage>(new { List = list.Value }) : PageResults.Error(list.Problem);
    }

    private static async Task<IResult> ShowRowsAsync(string? view, string? after, InboxReader reader)
    {
        var list = await reader.ListAsync(view == "rejected", after);
        return list.Ok ? PageResults.Render<InboxRows>(new { List = list.Value }) : list.Problem.ToResult();
    }

    private static async Task<IResult> ShowItemAsync(string id, string kind, InboxReader reader)
    {
        var item = await reader.FindAsync(id, kind == "proposal");
        return item.Ok ? PageResults.Render<InboxItemView>(new { Item = item.Value }) : item.Problem.ToResult();
    }

    private static async Task<IResult> DecideAsync(
        string id,
        string kind,
        InboxDecision decision,
        InboxDecider decider
    ) => (await decider.DecideAsync(id, kind == "proposal", decision)).ToResult();
}
