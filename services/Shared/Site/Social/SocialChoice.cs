namespace Broadsheet.Site.Social;

/// <summary>An editor's choice for one article and account. A misspelt field is rejected, as it might post.</summary>
/// <param name="Account">The <c>id</c> of a connected social account.</param>
/// <param name="IsChosen">
/// Whether to post the article. If left out, the earlier choice or the account's mode applies.
/// </param>
/// <param name="Text">
/// Replaces headline and standfirst, and is rejected if it is too long for the network. If left out, the earlier text
/// stays; an empty one removes it.
/// </param>
public sealed record SocialChoice(string Account, bool? IsChosen = null, string? Text = null);
