using Broadsheet.Clients.Ingestion;
using Broadsheet.Hosting.Disk;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;

namespace Broadsheet.Newsroom.Operations;

/// <summary>The two buttons of the <see cref="AddressBanner"/>.</summary>
internal static class AddressRoutes
{
    public static void MapAddress(this RouteGroupBuilder pages)
    {
        foreach (var answer in (string[])["moved", "copy"])
            pages
                .MapPost("/address/" + answer, (IngestionClient api, AuditLog audit, Actor actor) =>
                    AnswerAsync(answer, api, audit, actor)
                )
                .AllowDiskReserve()
                .Require(Permissions.Administer);
    }

    private static async Task<IResult> AnswerAsync(string answer, IngestionClient api, AuditLog audit, Actor actor)
    {
        if ((await api.Operations.AnswerAddressAsync(answer)).Problem is { } problem)
            return PageResults.Error(problem);
        await audit.RecordAsync(actor, "address." + answer);
        return Results.Redirect("/newsroom/overview");
    }
}
