using Broadsheet.Web;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;
using Microsoft.AspNetCore.Http.Features;

namespace Broadsheet.Newsroom.Layout;

/// <summary>Responds with the <see cref="RetryPage"/>, which keeps the form of the request.</summary>
internal sealed class RetryResult(string message, int status) : IResult
{
    // As much as the largest form has without its files.
    private static readonly FormLimit Limit = new(4 << 20, TakesFile: true) { MaxFields = 4096 };

    /// <summary>Lets the page read a form again whose body is about to be streamed to another service.</summary>
    public static void KeepForm(HttpRequest request)
    {
        if (request.ContentLength <= FormLimit.Fields.Bytes)
            request.EnableBuffering(bufferThreshold: FormLimit.Fields.Bytes + 1);
    }

    public async Task ExecuteAsync(HttpContext httpContext)
    {
        var parameters = new Dictionary<string, object?>
        {
            [nameof(RetryPage.Message)] = message,
            [nameof(RetryPage.Form)] = await ReadFormAsync(httpContext),
        };
        // The request's own renderer may hold a page that has failed halfway.
        var services = httpContext.RequestServices;
        await using var renderer = new HtmlRenderer(services, services.GetRequiredService<ILoggerFactory>());
        var html = await renderer.Dispatcher.InvokeAsync(async () =>
            (await renderer.RenderComponentAsync<RetryPage>(ParameterView.FromDictionary(parameters))).ToHtmlString()
        );
        await Results.Content(html, "text/html; charset=utf-8", statusCode: status).ExecuteAsync(httpContext);
    }

    private static async Task<KeptForm?> ReadFormAsync(HttpContext context)
    {
        // The page would turn another site's form into one of ours, and the guard may not have run yet.
        if (!HttpMethods.IsPost(context.Request.Method) || !RequestOrigin.IsSafeOrSameOrigin(context.Request))
            return null;
        var form = context.Features.Get<IFormFeature>()?.Form ?? await ReadBodyAsync(context.Request);
        return form is null ? null : KeptForm.Create(form, context.FindPlainField());
    }

    private static async Task<IFormCollection?> ReadBodyAsync(HttpRequest request)
    {
        if (request.ContentLength == 0)
            return FormCollection.Empty;
        if (request.Body.CanSeek)
            request.Body.Position = 0;
        try
        {
            // A body that was streamed elsewhere has no fields left.
            var read = await RequestForm.ReadFieldsAsync(request, Limit);
            return read.Value is { Count: > 0 } or { Files.Count: > 0 } ? read.Value : null;
        }
        // The rest of a multipart body is malformed, and a reader may still be busy with it.
        catch (Exception exception) when (exception is IOException or InvalidOperationException)
        {
            return null;
        }
    }
}
