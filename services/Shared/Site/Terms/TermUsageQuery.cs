namespace Broadsheet.Site.Terms;

/// <summary>A request to Rendering for the <see cref="TermUsage"/> of terms.</summary>
/// <param name="Kind">The kind of the terms.</param>
/// <param name="Keys">Keys of the wanted topics or authors; null for all. Sections are always counted together.</param>
public sealed record TermUsageQuery(TermKind Kind, IReadOnlyList<string>? Keys)
{
    /// <summary>The internal endpoint. It takes POST, which the gateway does not forward to Rendering.</summary>
    public const string Path = "/terms/usage";
}
