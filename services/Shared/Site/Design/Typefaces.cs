using Broadsheet.Contracts;

namespace Broadsheet.Site.Design;

/// <summary>The type presets. They use only fonts that readers' devices have, so pages load no font file.</summary>
public static class Typefaces
{
    /// <summary>The preset of the stylesheet itself.</summary>
    public const string Default = "classic";

    private const string System = "system-ui,Roboto,Arial,sans-serif";
    private const string Humanist = """Seravek,"Gill Sans Nova",Ubuntu,Calibri,"DejaVu Sans",sans-serif""";

    /// <summary>The fonts of headlines and text, and of labels, by the name of the preset.</summary>
    public static IReadOnlyList<(string Name, string Text, string Labels)> All { get; } =
    [
        (Default, "\"Iowan Old Style\",Charter,Georgia,\"Noto Serif\",serif", System),
        ("traditional", "\"Times New Roman\",Times,\"Liberation Serif\",serif", "Helvetica,Arial,sans-serif"),
        ("literary", """Palatino,"Palatino Linotype","Book Antiqua",P052,serif""", Humanist),
        ("modern", System, System),
        ("humanist", Humanist, Humanist),
    ];

    /// <summary>The CSS rule of a preset; empty for the default. Scripts with fonts of their own keep these.</summary>
    public static string BuildCss(string name) =>
        string.Concat(
            All.Where(preset => preset.Name == name && name != Default)
                .Select(preset => $":root{{--serif:{preset.Text};--sans:{preset.Labels}}}")
        );

    /// <summary>The error message for an unknown preset; null for a known one.</summary>
    public static Problem? FindProblem(string name) =>
        All.Any(preset => preset.Name == name)
            ? null
            : new Problem($"give one of {string.Join(", ", All.Select(preset => preset.Name))}.");
}
