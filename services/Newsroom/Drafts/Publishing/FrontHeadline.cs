using System.Text.Json.Serialization;

namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>The headline that a front has for an article.</summary>
/// <param name="Front">Id of the front.</param>
/// <param name="Replaces">The slot's present headline.</param>
/// <param name="Headline">Its new words; null confirms the present ones.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record FrontHeadline(string Front, string Replaces, string? Headline = null);
