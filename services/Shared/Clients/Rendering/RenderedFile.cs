using System.Net;

namespace Broadsheet.Clients.Rendering;

/// <summary>A response of Rendering as it is.</summary>
/// <param name="Status">The status.</param>
/// <param name="Content">The body.</param>
/// <param name="ContentType">Its media type.</param>
/// <param name="Location">The target of a redirect.</param>
/// <param name="Tags">The value of <c>Cache-Tag</c>.</param>
public sealed record RenderedFile(
    HttpStatusCode Status,
    byte[] Content,
    string? ContentType,
    Uri? Location,
    string? Tags
);
