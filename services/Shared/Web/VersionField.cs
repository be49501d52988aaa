using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Web;

/// <summary>Declares that an endpoint's response has a version, which is sent as its <c>ETag</c>.</summary>
/// <param name="Path">The field with the version, such as <c>article.version</c>; null if the handler sets it.</param>
public sealed record VersionField(string? Path)
{
    internal void SetETag(HttpResponse response, JsonNode body)
    {
        if (Path is not null && JsonFields.Find(body, Path) is { } version)
            response.Headers.ETag = $"\"{version}\"";
    }
}
