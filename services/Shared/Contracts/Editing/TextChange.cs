namespace Broadsheet.Contracts;

/// <summary>A run of words that two versions share, or that only one of them has.</summary>
/// <param name="Kind"><c>same</c>, <c>removed</c> or <c>added</c>.</param>
/// <param name="Text">The words of this run as plain text. A line break ends a paragraph.</param>
public sealed record TextChange(string Kind, string Text);
