using Broadsheet.Api;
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
    }

    public static void MapFronts(this RouteGroupBuilder api)
    {
        var all = api.MapGroup("/site/fronts");
        all.MapGet("", (HttpContext context, FrontRequests fronts) => fronts.ListAsync(context))
            .WithSummary("List the fronts: the home page of each edition, and the sections")
            .Paged(new HostPaging("fronts"))
            .Produces<FrontList>();

        var one = all.MapGroup("/{id}").ProducesProblem(404);
        one.MapGet("", (string id, HttpContext context, FrontRequests fronts) => fronts.GetAsync(id, context))
            .WithSummary("Read a front: its draft with backfill, and its live, scheduled and earlier launches")
            .SendsETag()
            .Produces<FrontReport>();
        one.MapGet("/preview", (string id, int? launch, HttpContext context, FrontRequests fronts) =>
                fronts.PreviewAsync(id, launch, context)
            )
            .WithSummary("Render the page with the draft, or with the launch of this number")
            .Produces<FrontPreview>();
        one.MapPut("/draft", (string id, HttpContext context, FrontRequests fronts) =>
                fronts.SetDraftAsync(id, context)
            )
            .Accepts<FrontDraftRequest>("application/json")
            .DescribeChange("Replace the slots or blocks of the draft; readers see no change");
        one.MapPost("/draft/undo", (string id, HttpContext context, FrontRequests fronts) =>
                fronts.UndoDraftAsync(id, context)
            )
            .DescribeChange("Undo the last change of the draft");
        one.MapPut("/headline", (string id, HttpContext context, FrontRequests fronts) =>
                fronts.ConfirmHeadlineAsync(id, context)
            )
            .Accepts<FrontHeadlineRequest>("application/json")
            .WithMetadata(ApiParameter.IfMatch)
            .WithSummary("Confirm or reword a slot's own headline after its article's has changed; readers get it now")
            .SendsETag()
            .Produces<FrontReport>()
            .ProducesProblem(409);
        one.MapPost("/launches", (string id, HttpContext context, FrontRequests fronts) =>
                fronts.LaunchAsync(id, context)
            )
            .Accepts<FrontLaunchRequest>(isOptional: true, "application/json")
            .DescribeChange("Launch the draft now, or schedule it as it is now");
        one.MapDelete("/launches/{number:int}", (string id, int number, HttpContext context, FrontRequests fronts) =>
                fronts.CancelAsync(id, number, context)
            )
            .DescribeChange("Cancel a scheduled launch");
        one.MapPost("/launches/{number:int}/undo", (string id, int number, HttpContext context, FrontRequests fronts) =>
                fronts.UndoAsync(id, number, context)
            )
            .DescribeChange("Undo the live launch, so that readers get the one before it");
    }

    private static void DescribeChange(this RouteHandlerBuilder endpoint, string summary) =>
        endpoint
            .WithSummary(summary)
            .WithMetadata(ApiParameter.IfMatch with { IsRequired = true })
            .SendsETag()
            .Produces<FrontReport>()
            .ProducesProblem(409)
            .ProducesProblem(428);
}
