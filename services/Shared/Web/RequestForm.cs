using Broadsheet.Contracts;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Net.Http.Headers;

namespace Broadsheet.Web;

/// <summary>
/// Reads the forms of the operators' pages within their limits. Keeps them in memory; nothing is written to the
/// temporary folder.
/// </summary>
public static class RequestForm
{
    /// <summary>
    /// The form of a request, or the problem with it. Call this after all checks that do not need the form.
    /// </summary>
    public static async Task<Result<IFormCollection>> ReadFieldsAsync(HttpRequest request, FormLimit limit)
    {
        var mediaType = MediaTypeHeaderValue.TryParse(request.ContentType, out var parsed)
            ? parsed.MediaType.Value
            : null;
        if (
            !IsMediaType(mediaType, "application/x-www-form-urlencoded")
            && !(limit.TakesFile && IsMediaType(mediaType, "multipart/form-data"))
        )
            return new Problem(
                "The form has the wrong content type. Send it as application/x-www-form-urlencoded.",
                StatusCodes.Status415UnsupportedMediaType
            ).WithCode("incomplete");
        var tooLarge = new Problem(
            $"The form is larger than {limit.Bytes / 1024} KB. Shorten the text or choose a smaller file.",
            StatusCodes.Status413PayloadTooLarge
        ).WithCode("formTooLarge", ("kilobytes", limit.Bytes / 1024));
        if (request.ContentLength > limit.Bytes)
            return tooLarge;
        if (request.HttpContext.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } size)
            size.MaxRequestBodySize = limit.Bytes;
        try
        {
            var options = new FormOptions
            {
                ValueCountLimit = limit.MaxFields,
                ValueLengthLimit = limit.Bytes,
                MultipartBodyLengthLimit = limit.Bytes,
                // A form above this threshold would be written to a file.
                MemoryBufferThreshold = limit.Bytes + 1,
            };
            return Result.Success(await request.ReadFormAsync(options, request.HttpContext.RequestAborted));
        }
        catch (Exception exception) when (LimitedBody.GetAbortStatus(exception) is { } status)
        {
            return status == StatusCodes.Status413PayloadTooLarge
                ? tooLarge
                : new Problem("The form ended before it was complete. Send it again.", status).WithCode("incomplete");
        }
        catch (InvalidDataException)
        {
            return new Problem("The form cannot be read. Reload the page and send it again.").WithCode("incomplete");
        }
    }

    /// <summary>The field of a problem. Input that is rejected without one is the form's file, if it has one.</summary>
    public static string? FindField(HttpContext context, Problem problem)
    {
        var files = context.Features.Get<IFormFeature>()?.Form?.Files;
        var isBadInput = problem.Status is 400 or 413 or 415 or 422;
        return problem.Field ?? (isBadInput && files is [var file] ? file.Name : null);
    }

    private static bool IsMediaType(string? mediaType, string other) =>
        string.Equals(mediaType, other, StringComparison.OrdinalIgnoreCase);
}
