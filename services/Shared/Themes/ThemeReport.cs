using Broadsheet.Contracts;

namespace Broadsheet.Themes;

/// <summary>The result of a check. Each finding begins with its file, and with its line where that is known.</summary>
/// <param name="Errors">Faults for which a site rejects the theme.</param>
/// <param name="Warnings">Things that probably do not work as the designer means them.</param>
public sealed record ThemeReport(IReadOnlyList<string> Errors, IReadOnlyList<string> Warnings)
{
    /// <summary>The effects of the errors, or without errors those of the warnings, for an owner.</summary>
    public IReadOnlyList<Finding>? Effects { get; init; }

    /// <summary>The internal endpoint at which Rendering checks a zip.</summary>
    public const string CheckPath = "/render/theme";
}
