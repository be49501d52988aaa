using Broadsheet.Api;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Site.Addresses;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Broadsheet.Publication.Addresses;

/// <summary>Endpoints that tell and decide whether the site has moved or is a copy.</summary>
internal static class AddressApi
{
    public static void AddAddressKeeper(this WebApplicationBuilder builder)
    {
        builder.Services.AddSingleton<FirstAddress>().AddJob<AddressKeeper>();
        builder.AddStartCheck(services =>
            services.GetRequiredService<FirstAddress>().CheckStartAsync().GetAwaiter().GetResult()
        );
        builder.AddWarning("address", services =>
            services.GetAddresses().Report.Role == SiteRole.Undecided
                ? "The site may have moved or be a copy, so everything that it would send is on hold."
                : null
        );
    }

    public static void MapAddress(this RouteGroupBuilder api)
    {
        api.MapGet("/site/address", (HttpRequest request) =>
                TypedResults.Ok(request.HttpContext.RequestServices.GetAddresses().Report)
            )
            .WithSummary("Tell whether this is the real site or a copy, and list its former addresses")
            .WithDescription(
                "A site that starts at another URL holds back everything that it would send, until you confirm a move "
                    + "or declare a copy."
            );
        api.MapPost("/site/address/moved", async (AddressKeeper keeper, CancellationToken cancellation) =>
                Respond(await keeper.ConfirmMoveAsync(cancellation))
            )
            .WithSummary("Confirm that the site has moved to its present address, and send what has waited")
            .WithDescription(
                "It also ends the hold that follows a restore. The response is 409 while the setting `Site__IsCopy` is "
                    + "on."
            )
            .ProducesProblem(409)
            .AllowDiskReserve()
            .Audit("address.moved");
        api.MapPost("/site/address/copy", async (AddressKeeper keeper, CancellationToken cancellation) =>
                TypedResults.Ok(await keeper.ConfirmCopyAsync(cancellation))
            )
            .WithSummary("Declare the site a copy, which sends nothing")
            .WithDescription(
                "Use it for a test site that was restored from a backup. `POST /api/site/address/moved` makes it the "
                    + "real site later."
            )
            .AllowDiskReserve()
            .Audit("address.copy");
        api.MapPost("/site/address/forget", ForgetAsync)
            .Accepts<ForgetRequest>("application/json")
            .Audit("address.forgotten")
            .WithSummary("Forget a former address, so that links to it stay as written")
            .WithDescription(
                "The site no longer answers there. Links to its own articles, uploads and channels still follow it, "
                    + "and the ids in feeds stay. The response is 409 for the present address and for one in "
                    + "`Site__FormerAddresses`."
            )
            .ProducesProblem(400)
            .ProducesProblem(404)
            .ProducesProblem(409);

        // The first and the last step of a restore.
        api.MapPost("/site/address/restore", RestoreAsync).ExcludeFromDescription();
        api.MapPost("/site/address/check", async (AddressKeeper keeper, CancellationToken cancellation) =>
                TypedResults.Ok(await keeper.CheckAsync(cancellation))
            )
            .ExcludeFromDescription();
    }

    private static async Task<Results<Ok<AddressReport>, ProblemHttpResult>> ForgetAsync(
        HttpRequest request,
        AddressKeeper keeper
    )
    {
        var body = await RequestBody.ReadJsonAsync<ForgetRequest>(request);
        if (body.Value?.Url is not { Length: > 0 } url)
            return (body.Problem ?? new("url: give a former address, such as https://old.example.")).ToHttpResult();
        var result = await keeper.ForgetAsync(url, request.HttpContext.RequestAborted);
        ApiAudit.NameSubject(request, url);
        return Respond(result);
    }

    private static async Task<IResult> RestoreAsync(HttpRequest request, AddressKeeper keeper)
    {
        var record = await RequestBody.ReadJsonAsync<AddressRecord>(request);
        if (!record.Ok)
            return record.Problem.ToHttpResult();
        var urls = record.Value.Known?.Append(record.Value.Address);
        if (urls?.All(url => Uri.TryCreate(url, UriKind.Absolute, out _)) != true)
            return new Problem("address, known: give absolute URLs.").ToHttpResult();
        await keeper.RestoreAsync(record.Value, request.HttpContext.RequestAborted);
        return Results.NoContent();
    }

    private static Results<Ok<AddressReport>, ProblemHttpResult> Respond(Result<AddressReport> result) =>
        result.Ok ? TypedResults.Ok(result.Value) : result.Problem.ToHttpResult();
}
