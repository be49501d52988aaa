using System.Net;
using Broadsheet.Contracts;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Hosting;

/// <summary>
/// Another service gave no answer, so a write may or may not have taken effect. A request that it ends gets status 503,
/// and a job or a consumer tries again.
/// </summary>
/// <param name="problem">The explanation for the sender of the request.</param>
/// <param name="cause">The failure of the connection, if there was one.</param>
public sealed class OutageException(Problem problem, Exception? cause = null)
    : HttpRequestException(problem.Detail, cause, HttpStatusCode.ServiceUnavailable)
{
    /// <summary>The explanation, with status 503.</summary>
    public Problem Problem { get; } = problem with { Status = StatusCodes.Status503ServiceUnavailable };
}
