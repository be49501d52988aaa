using Broadsheet.Contracts;
using Microsoft.AspNetCore.Diagnostics;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Hosting;

/// <summary>Responds with 503 instead of 500 to a request that needed a service which gave no answer.</summary>
internal sealed class OutageHandler : IExceptionHandler
{
    private const string RetryAfterSeconds = "5";

    public async ValueTask<bool> TryHandleAsync(
        HttpContext context,
        Exception exception,
        CancellationToken cancellation
    )
    {
        if (exception is not OutageException { Problem: var problem })
            return false;
        context.Response.Headers.RetryAfter = RetryAfterSeconds;
        context.Response.Headers.CacheControl = "no-store";
        await TypedResults
            .Problem(problem.Detail, statusCode: problem.Status, extensions: problem.ListFields())
            .ExecuteAsync(context);
        return true;
    }
}
