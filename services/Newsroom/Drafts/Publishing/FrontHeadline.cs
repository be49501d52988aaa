namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>The headline that a front has for an article.</summary>
/// <param name="Front">Id of the front, such as <c>home</c> or <c>section.news</c>.</param>
/// <param name="Replaces">The slot's present headline.</param>
/// <param name="Headline">The new headline, as plain text. Leave it out to confirm the present one.</param>
public sealed record FrontHeadline(string Front, string Replaces, string? Headline = null);
