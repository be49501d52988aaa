using Broadsheet.Hosting;
using Microsoft.AspNetCore.Diagnostics;

namespace Broadsheet.Newsroom.Layout;

/// <summary>
/// Gives people a page where the host would report an outage or a full disk as JSON. The host's handlers decide what
/// counts as one, so a service and the database are treated alike.
/// </summary>
internal sealed class RetryPageWriter : IProblemDetailsWriter
{
    public bool CanWrite(ProblemDetailsContext context) =>
        context.ProblemDetails.Status
            is StatusCodes.Status503ServiceUnavailable
                or StatusCodes.Status507InsufficientStorage
        && context.HttpContext.Request.Path.StartsWithSegments("/newsroom")
        && !context.HttpContext.IsScriptRequest()
        && !context.HttpContext.RequestAborted.IsCancellationRequested;

    public async ValueTask WriteAsync(ProblemDetailsContext context)
    {
        var request = context.HttpContext;
        var text = request.RequestServices.GetRequiredService<UiText>();
        var status = context.ProblemDetails.Status!.Value;
        var message = text[status == StatusCodes.Status507InsufficientStorage ? "error.diskFull" : "error.down"];
        if (request.Features.Get<IExceptionHandlerFeature>()?.Error is OutageException outage)
            message = text.Translate(outage.Problem).Detail;
        await new RetryResult(message, status).ExecuteAsync(request);
    }
}
