using Broadsheet.Api;
using Broadsheet.Contracts;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Broadsheet.Audience.Api;

/// <summary>Turns results into the responses of Audience's API.</summary>
internal static class ApiResponse
{
    public static async Task<Results<Ok<T>, ProblemHttpResult>> HandleAsync<TBody, T>(
        HttpRequest request,
        Func<TBody, Task<Result<T>>> handle
    )
        where TBody : class
        where T : class
    {
        var body = await RequestBody.ReadJsonAsync<TBody>(request);
        return body.Ok ? Respond(await handle(body.Value)) : body.Problem.ToHttpResult();
    }

    public static Results<Ok<T>, ProblemHttpResult> Respond<T>(Result<T> result)
        where T : class => result.Ok ? TypedResults.Ok(result.Value) : result.Problem.ToHttpResult();
}
