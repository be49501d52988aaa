using System.Text;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Net.Http.Headers;

namespace Broadsheet.Newsroom.Imports;

/// <summary>
/// The form with an export, read up to the start of its file. ASP.NET's own reader would copy the file to disk, with
/// its password hashes.
/// </summary>
public sealed record ImportForm
{
    private const int MaxFields = 10;
    private const int MaxFieldBytes = 64_000;
    private const int BufferSize = 128 * 1024;

    public string? SiteUrl { get; init; }
    public string? Harmless { get; init; }
    public string? Routes { get; init; }
    public string? RestrictTo { get; init; }
    public string? Comments { get; init; }

    /// <summary>Null if the question was not answered.</summary>
    public bool? HasPaidPosts { get; init; }

    public string? FileName { get; init; }

    /// <summary>Id of a file that the page's script has sent in parts. The form's own file is then empty.</summary>
    public string? Upload { get; init; }

    /// <summary>The file's content as it arrives; null if none was chosen.</summary>
    public Stream? File { get; init; }

    /// <summary>Null if the request is no such form.</summary>
    internal static async Task<ImportForm?> ReadAsync(HttpRequest request)
    {
        if (!MediaTypeHeaderValue.TryParse(request.ContentType, out var type) || type.Boundary.Length is 0 or > 100)
            return null;
        var reader = new MultipartReader(HeaderUtilities.RemoveQuotes(type.Boundary).Value!, request.Body, BufferSize);
        var (form, cancellation) = (new ImportForm(), request.HttpContext.RequestAborted);
        try
        {
            for (
                var count = 0;
                count < MaxFields && await reader.ReadNextSectionAsync(cancellation) is { } part;
                count++
            )
            {
                if (part.AsFileSection() is { } file)
                    return form with { FileName = file.FileName, File = part.Body };
                var bytes = new byte[MaxFieldBytes];
                var length = await part.Body.ReadAtLeastAsync(bytes, bytes.Length, false, cancellation);
                var value = Encoding.UTF8.GetString(bytes, 0, length);
                form = part.AsFormDataSection()?.Name switch
                {
                    "siteUrl" => form with { SiteUrl = value },
                    "harmless" => form with { Harmless = value },
                    "routes" => form with { Routes = value },
                    "restrictTo" => form with { RestrictTo = value },
                    "paidPosts" when bool.TryParse(value, out var isYes) => form with { HasPaidPosts = isYes },
                    "comments" => form with { Comments = value },
                    "upload" => form with { Upload = value },
                    _ => form,
                };
            }
            return form;
        }
        catch (Exception exception) when (exception is InvalidDataException or IOException)
        {
            return null;
        }
    }
}
