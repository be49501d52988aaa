using Broadsheet.Admin.Access;
using Broadsheet.Api;
using Broadsheet.Api.Retries;
using Broadsheet.Contracts;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Broadsheet.Admin.Keys;

/// <summary>Endpoints for API keys: list, create and remove.</summary>
internal static class KeysApi
{
    public static void MapKeys(this RouteGroupBuilder api)
    {
        api.MapGet("/keys", async (ApiKeyService keys, CancellationToken cancellation) =>
                TypedResults.Ok(await keys.ListAsync(cancellation))
            )
            .Paged(new HostPaging())
            .WithSummary("List the API keys: when each was created and last used, without the keys themselves")
            .WithDescription(
                "The key from the configuration comes first, with the id `settings`. The others follow, the oldest "
                    + "first."
            );
        api.MapPost("/keys", PostAsync)
            .Audit("key.added")
            .RunsAtMostOnce()
            .ReturnsSecret()
            .Accepts<KeySettings>("application/json")
            .WithSummary("Create an API key; only this response shows it")
            .WithDescription(
                "A request without `scopes`, or with an unknown field, gets 400, and a site that has 100 keys "
                    + "responds with 409. A repetition with the same `Idempotency-Key` gets 409 instead of the key, "
                    + "even after an interrupted attempt."
            )
            .ProducesProblem(400)
            .ProducesProblem(409);
        api.MapDelete("/keys/{id}", DeleteAsync)
            .Audit("key.removed")
            .WithSummary("Remove an API key; it loses access at once, and its sessions end")
            .WithDescription(
                "The response is 409 for the key from the configuration. Without such a key, it is also 409 for the "
                    + "last key with the scope `operate`."
            )
            .ProducesProblem(404)
            .ProducesProblem(409);
    }

    private static async Task<Results<Created<NewKey>, ProblemHttpResult>> PostAsync(
        HttpRequest request,
        ApiKeyService keys
    )
    {
        var settings = await RequestBody.ReadOptionalJsonAsync<KeySettings>(request);
        var added = settings.Ok
            ? await keys.AddAsync(
                settings.Value.Label,
                settings.Value.Scopes,
                settings.Value.Sections,
                new SourcePolicy(settings.Value.Policy, settings.Value.Profile),
                request.HttpContext.RequestAborted
            )
            : settings.Problem;
        if (added.Ok)
            ApiAudit.NameSubject(request, await keys.DescribeAsync(added.Value.Id));
        request.HttpContext.Response.Headers.CacheControl = "no-store";
        return added.Ok
            ? TypedResults.Created($"/api/keys/{added.Value.Id}", added.Value)
            : added.Problem.ToHttpResult();
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> DeleteAsync(
        string id,
        HttpRequest request,
        ApiKeyService keys,
        CancellationToken cancellation
    )
    {
        ApiAudit.NameSubject(request, await keys.DescribeAsync(id));
        return await keys.RemoveAsync(id, cancellation) is { } problem
            ? problem.ToHttpResult()
            : TypedResults.NoContent();
    }
}
