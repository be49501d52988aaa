namespace Broadsheet.Clients.Rendering;

/// <summary>The readers' page of an article that is not published.</summary>
/// <param name="Html">The page in UTF-8.</param>
/// <param name="PolicyHeaders">The headers from which the gateway makes its Content-Security-Policy.</param>
public sealed record PreviewPage(byte[] Html, IReadOnlyDictionary<string, string[]> PolicyHeaders);
