using Microsoft.AspNetCore.Http;

namespace Broadsheet.Web;

/// <summary>Holds a response back, so that the host can add headers to it, change it or store it.</summary>
public static class ResponseBuffer
{
    /// <summary>
    /// Runs a handler and returns the body that it wrote. Its status and headers are set, but not sent.
    /// </summary>
    public static async Task<byte[]> CaptureAsync(HttpContext context, RequestDelegate handler)
    {
        var response = context.Response;
        var original = response.Body;
        using var buffer = new MemoryStream();
        response.Body = buffer;
        try
        {
            await handler(context);
            await response.BodyWriter.FlushAsync(CancellationToken.None);
        }
        finally
        {
            response.Body = original;
        }
        return buffer.ToArray();
    }

    public static async Task SendAsync(HttpContext context, byte[] body)
    {
        if (body is [])
            return;
        context.Response.ContentLength = body.Length;
        await context.Response.Body.WriteAsync(body, context.RequestAborted);
    }
}
