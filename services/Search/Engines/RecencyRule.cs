namespace Broadsheet.Search.Engines;

/// <summary>
/// Changes a score by the age of its article. Each engine runs the formula itself, so it has two forms.
/// </summary>
/// <param name="Now">The time from which the age is counted.</param>
/// <param name="GetScore">The new score, from the old one and the age in days.</param>
/// <param name="Script">The same as an expression of OpenSearch's Painless, with <c>_score</c> and <c>days</c>.</param>
internal sealed record RecencyRule(DateTimeOffset Now, Func<float, double, float> GetScore, FormattableString Script);
