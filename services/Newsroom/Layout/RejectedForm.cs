using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Text.Html;
using Broadsheet.Web;
using Microsoft.AspNetCore.Http.Features;

namespace Broadsheet.Newsroom.Layout;

/// <summary>A page that shows a problem in the person's language, and at its field if it has one.</summary>
/// <param name="problem">The problem.</param>
/// <param name="render">Renders the page with the message.</param>
internal sealed class RejectedForm(Problem problem, Func<string, IResult> render) : IResult
{
    public async Task ExecuteAsync(HttpContext httpContext)
    {
        var message = httpContext.RequestServices.GetRequiredService<UiText>().Translate(problem).Detail;
        var page = render(message);
        if (RequestForm.FindField(httpContext, problem) is not { } field)
        {
            await page.ExecuteAsync(httpContext);
            return;
        }
        var error = new FieldError(field, message)
        {
            Action = httpContext.Request.Path.Value,
            FindSent = name => httpContext.Features.Get<IFormFeature>()?.Form?[name],
        };
        await httpContext.Response.WriteAsync(error.PlaceIn(await CaptureAsync(page, httpContext)));
    }

    private static async Task<string> CaptureAsync(IResult page, HttpContext context)
    {
        var body = context.Features.Get<IHttpResponseBodyFeature>();
        using var buffer = new MemoryStream();
        context.Features.Set<IHttpResponseBodyFeature>(new StreamResponseBodyFeature(buffer));
        try
        {
            await page.ExecuteAsync(context);
        }
        finally
        {
            context.Features.Set(body);
        }
        return Encoding.UTF8.GetString(buffer.ToArray());
    }
}
