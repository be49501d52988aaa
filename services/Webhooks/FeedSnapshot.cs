namespace Broadsheet.Webhooks;

/// <summary>A page of a feed as Rendering answers it now.</summary>
/// <param name="Content">The document.</param>
/// <param name="MediaType">Value of the header <c>Content-Type</c>.</param>
/// <param name="Tag">Cache tag of the feed's list.</param>
/// <param name="Hash">Hash of the document.</param>
internal sealed record FeedSnapshot(byte[] Content, string MediaType, string Tag, string Hash);
