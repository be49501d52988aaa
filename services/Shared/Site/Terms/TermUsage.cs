namespace Broadsheet.Site.Terms;

/// <summary>The published articles of a term in one edition, as Rendering counts them.</summary>
/// <param name="Key">See <see cref="Term.GetKey"/>.</param>
/// <param name="Edition">Segment of the edition; empty for the first.</param>
/// <param name="Count">Number of articles. A section's includes its subsections.</param>
/// <param name="Names">The names as the newest article writes them; null in a count of all topics or authors.</param>
public sealed record TermUsage(string Key, string Edition, int Count, IReadOnlyList<string>? Names);
