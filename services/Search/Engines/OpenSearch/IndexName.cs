using System.Globalization;
using System.Text.RegularExpressions;

namespace Broadsheet.Search.Engines.OpenSearch;

/// <summary>
/// The name of an index behind an alias, such as <c>broadsheet-v10-2</c>. Processes that see the same state choose the
/// same name for the next index, so only one of them creates it.
/// </summary>
/// <param name="Alias">The alias for searches.</param>
/// <param name="Analysis">The <see cref="Language.TextAnalyzer.Version"/> that created it.</param>
/// <param name="Generation">One more for each rebuild.</param>
internal sealed partial record IndexName(string Alias, int Analysis, int Generation)
{
    /// <summary>Parses a name; null if it is not one of ours.</summary>
    public static IndexName? Parse(string name) =>
        Pattern.Match(name) is { Success: true, Groups: var parts }
            ? new(
                parts[1].Value,
                int.Parse(parts[2].Value, CultureInfo.InvariantCulture),
                int.Parse(parts[3].Value, CultureInfo.InvariantCulture)
            )
            : null;

    /// <inheritdoc />
    public override string ToString() => $"{Alias}-v{Analysis}-{Generation}";

    [GeneratedRegex("^(.+)-v([0-9]{1,9})-([0-9]{1,9})$", RegexOptions.None, 1_000)]
    private static partial Regex Pattern { get; }
}
