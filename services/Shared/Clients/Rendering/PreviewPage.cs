namespace Broadsheet.Clients.Rendering;

/// <summary>A page that Rendering has made for another service, such as the preview of a draft.</summary>
/// <param name="Html">The page in UTF-8.</param>
/// <param name="PolicyHeaders">The headers from which the gateway makes its Content-Security-Policy.</param>
public sealed record PreviewPage(byte[] Html, IReadOnlyDictionary<string, string[]> PolicyHeaders);
