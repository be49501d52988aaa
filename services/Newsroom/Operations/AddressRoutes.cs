using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;

namespace Broadsheet.Newsroom.Operations;

/// <summary>The <see cref="AddressPage"/>, and the two buttons of the <see cref="AddressBanner"/>.</summary>
internal static class AddressRoutes
{
    public const string Url = "/newsroom/address";

    public static void MapAddress(this RouteGroupBuilder pages)
    {
        var group = pages.MapGroup("/address").Require(Permissions.Administer);
        group.MapGet("", (IngestionClient api, string? done) => ShowAsync(api, done, null));
        group.MapPost("/forget", ForgetAsync);
        foreach (var answer in (string[])["moved", "copy"])
            group
                .MapPost(answer, (IngestionClient api, AuditLog audit, Actor actor) =>
                    AnswerAsync(answer, api, audit, actor)
                )
                .AllowDiskReserve();
    }

    private static async Task<IResult> ShowAsync(IngestionClient api, string? done, Problem? problem)
    {
        var report = await api.Operations.ReadAddressAsync();
        return report.Ok
            ? PageResults.RenderForm<AddressPage>(new { Report = report.Value, done }, problem)
            : PageResults.Error(report.Problem);
    }

    private static async Task<IResult> ForgetAsync(
        IFormCollection form,
        IngestionClient api,
        AuditLog audit,
        Actor actor
    )
    {
        var url = form.GetText("url");
        if ((await api.Operations.ForgetAddressAsync(url)).Problem is { } problem)
            return await ShowAsync(api, null, problem);
        await audit.RecordAsync(actor, "address.forgotten", url);
        return Results.Redirect(Url + "?done=addressForgotten");
    }

    private static async Task<IResult> AnswerAsync(string answer, IngestionClient api, AuditLog audit, Actor actor)
    {
        if ((await api.Operations.AnswerAddressAsync(answer)).Problem is { } problem)
            return PageResults.Error(problem);
        await audit.RecordAsync(actor, "address." + answer);
        return Results.Redirect("/newsroom/overview");
    }
}
