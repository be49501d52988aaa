using System.Text.Json.Serialization;

namespace Broadsheet.Site.Social;

/// <summary>An editor's choice for one article and account. A misspelt field is rejected, as it might post.</summary>
/// <param name="Account">Id of the account.</param>
/// <param name="IsChosen">Whether to post the article; null keeps the earlier choice, or the account's mode.</param>
/// <param name="Text">Replaces headline and standfirst. Null keeps the earlier text, and empty removes it.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record SocialChoice(string Account, bool? IsChosen = null, string? Text = null);
