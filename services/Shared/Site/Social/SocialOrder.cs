namespace Broadsheet.Site.Social;

/// <summary>A request to act on a social post.</summary>
/// <param name="Action">One of the post's <c>actions</c>.</param>
/// <param name="Url">The post's URL, for <c>Link</c>.</param>
public sealed record SocialOrder(SocialAction? Action, string? Url = null);
