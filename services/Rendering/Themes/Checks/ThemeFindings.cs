using Broadsheet.Contracts;
using Broadsheet.Themes;

namespace Broadsheet.Rendering.Themes.Checks;

/// <summary>Collects a check's lines for the designer, each with its effect for the owner.</summary>
internal sealed class ThemeFindings
{
    private readonly List<(string Line, Finding Effect)> errors = [];
    private readonly List<(string Line, Finding Effect)> warnings = [];

    public bool HasErrors => errors is not [];

    public void AddErrors(Finding effect, params IEnumerable<string> lines) =>
        errors.AddRange(lines.Select(line => (line, effect)));

    public void AddWarnings(Finding effect, params IEnumerable<string> lines) =>
        warnings.AddRange(lines.Select(line => (line, effect)));

    public bool HasWarning(string start) =>
        warnings.Exists(known => known.Line.StartsWith(start, StringComparison.Ordinal));

    public ThemeReport ToReport() =>
        new(ListLines(errors), ListLines(warnings))
        {
            Effects = [.. (HasErrors ? errors : warnings).Select(one => one.Effect).Distinct()],
        };

    private static List<string> ListLines(List<(string Line, Finding Effect)> found) =>
        [.. found.Select(one => one.Line).Distinct().Take(ThemeChecker.MaxFindings)];
}
