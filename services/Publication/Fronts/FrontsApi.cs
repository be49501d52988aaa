using Broadsheet.Api;
using Broadsheet.Hosting.Followers;
using Broadsheet.Site.Fronts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Publication.Fronts;

/// <summary>The endpoints below <c>/api/site/fronts</c>.</summary>
internal static class FrontsApi
{
    // A change is stored before Rendering is asked for the backfill, and its response should not wait long for that.
    public static void AddFronts(this WebApplicationBuilder builder, string service)
    {
        builder.Services.AddDocuments(service, FrontDocument.Schema);
        builder.Services.AddSingleton<FrontStore>().AddSingleton<FrontSlotChecker>().AddSingleton<FrontBlockChecker>();
        builder.Services.AddSingleton<FrontReporter>().AddSingleton<FrontRequests>().AddSingleton<SampleFront>();
        builder.AddFollower<FrontFollower>();
    }

    public static void MapFronts(this RouteGroupBuilder api)
    {
        var all = api.MapGroup("/site/fronts");
        all.MapGet("", (HttpContext context, FrontRequests fronts) => fronts.ListAsync(context))
            .WithSummary("List the fronts: the home page of each edition, and the sections")
            .WithDescription("A key with a section limit gets only the fronts of its sections, and no home page.")
            .Paged(new HostPaging("fronts"))
            .Produces<FrontList>();

        var one = all.MapGroup("/{id}").ProducesProblem(404);
        one.MapGet("", (string id, HttpContext context, FrontRequests fronts) => fronts.GetAsync(id, context))
            .WithSummary("Read a front: its draft with backfill, and its live, scheduled and earlier launches")
            .WithDescription(
                "`draft` has the draft's slots, `places` the articles that it would show, and `planned` the scheduled "
                    + "launches. A front that has never been changed has the version 1."
            )
            .SendsETag()
            .Produces<FrontReport>();
        one.MapGet("/preview", (string id, int? launch, HttpContext context, FrontRequests fronts) =>
                fronts.PreviewAsync(id, launch, context)
            )
            .WithSummary("Render the page with the draft, or with the launch of this number")
            .WithDescription(
                "It changes nothing. A scheduled launch is shown as at its time, and everything else as at present."
            )
            .WithMetadata(
                new ApiParameter(
                    "launch",
                    "The `number` of a past or scheduled launch; an unknown one gets 404. By default the draft is "
                        + "shown."
                )
            )
            .Produces<FrontPreview>();
        MapEdits(one);
        MapLaunches(one);
    }

    private static void MapEdits(RouteGroupBuilder one)
    {
        one.MapPut("/draft", (string id, HttpContext context, FrontRequests fronts) =>
                fronts.SetDraftAsync(id, context)
            )
            .Accepts<FrontDraftRequest>("application/json")
            .Audit("front.changed")
            .DescribeChange("Replace the slots or blocks of the draft; readers see no change")
            .WithDescription(
                "If you leave out `slots` or `blocks`, those stay as they are. Launch the draft to show it to readers."
            );
        one.MapPost("/draft/undo", (string id, HttpContext context, FrontRequests fronts) =>
                fronts.UndoDraftAsync(id, context)
            )
            .Audit("front.changed")
            .DescribeChange("Undo the last change of the draft")
            .WithDescription("You can go back 20 changes; with none left the response is 409. Readers see no change.");
        one.MapPut("/headline", (string id, HttpContext context, FrontRequests fronts) =>
                fronts.ConfirmHeadlineAsync(id, context)
            )
            .Accepts<FrontHeadlineRequest>("application/json")
            .WithMetadata(ApiParameter.IfMatch)
            .Audit("front.changed")
            .WithSummary("Confirm or reword a slot's own headline after its article's has changed; readers get it now")
            .WithDescription(
                "It changes the draft and the live and scheduled launches, and launches nothing else. The response is "
                    + "409 if none of them has the headline in `replaces` for this article."
            )
            .SendsETag()
            .Produces<FrontReport>()
            .ProducesProblem(409);
    }

    private static void MapLaunches(RouteGroupBuilder one)
    {
        one.MapPost("/launches", (string id, HttpContext context, FrontRequests fronts) =>
                fronts.LaunchAsync(id, context)
            )
            .Accepts<FrontLaunchRequest>(isOptional: true, "application/json")
            .Audit("front.launched")
            .DescribeChange("Launch the draft now, or schedule it as it is now")
            .WithDescription(
                "Later changes of the draft do not reach a scheduled launch. A front can have 20 scheduled launches, "
                    + "each at another time; otherwise the response is 409."
            );
        one.MapDelete("/launches/{number:int}", (string id, int number, HttpContext context, FrontRequests fronts) =>
                fronts.CancelAsync(id, number, context)
            )
            .Audit("front.cancelled")
            .DescribeChange("Cancel a scheduled launch")
            .WithDescription("The draft stays as it is. A launch whose time has passed gets 409; undo it instead.");
        one.MapPost("/launches/{number:int}/undo", (string id, int number, HttpContext context, FrontRequests fronts) =>
                fronts.UndoAsync(id, number, context)
            )
            .Audit("front.undone")
            .DescribeChange("Undo the live launch, so that readers get the one before it")
            .WithDescription(
                "The draft stays as it is. Without an earlier launch, readers get the automatic page. Any launch but "
                    + "the live one gets 409."
            );
    }

    private static RouteHandlerBuilder DescribeChange(this RouteHandlerBuilder endpoint, string summary) =>
        endpoint
            .WithSummary(summary)
            .WithMetadata(ApiParameter.IfMatch with { IsRequired = true })
            .SendsETag()
            .Produces<FrontReport>()
            .ProducesProblem(409)
            .ProducesProblem(428);
}
