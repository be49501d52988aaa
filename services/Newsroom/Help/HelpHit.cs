namespace Broadsheet.Newsroom.Help;

/// <summary>A section that a search has found, with its passage that has most of the words.</summary>
public sealed record HelpHit(ManualSection Section, string Excerpt);
