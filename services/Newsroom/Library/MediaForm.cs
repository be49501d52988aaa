using System.Globalization;
using Broadsheet.Newsroom.People;

namespace Broadsheet.Newsroom.Library;

/// <summary>The fields of a file's form, as they were typed.</summary>
public sealed record MediaForm
{
    /// <summary>The version that the form was opened on; 0 if it does not say.</summary>
    public required int Version { get; init; }

    public required string Caption { get; init; }

    public required string Credit { get; init; }

    public required string Alt { get; init; }

    public required bool IsDecorative { get; init; }

    public required string Keywords { get; init; }

    public required string Rights { get; init; }

    /// <summary>A time in the publication's zone; empty for none, and null if the form lacks the field.</summary>
    public required string? RightsEnd { get; init; }

    /// <summary>The focal point in per cent from the left; null if the form lacks the field.</summary>
    public required string? FocusX { get; init; }

    /// <summary>The focal point in per cent from the top.</summary>
    public required string? FocusY { get; init; }

    internal static MediaForm Read(IFormCollection form) =>
        new()
        {
            Version = int.TryParse(form.GetText("version"), CultureInfo.InvariantCulture, out var version)
                ? version
                : 0,
            Caption = form.GetText("caption"),
            Credit = form.GetText("credit"),
            Alt = form.GetText("alt"),
            IsDecorative = form.ContainsKey("decorative"),
            Keywords = form.GetText("keywords"),
            Rights = form.GetText("rights"),
            RightsEnd = form["rightsEnd"],
            FocusX = form["focusX"],
            FocusY = form["focusY"],
        };

    /// <summary>The fraction for a whole number of per cent; null for any other text.</summary>
    internal static double? ParsePercent(string? text) =>
        byte.TryParse(text, CultureInfo.InvariantCulture, out var percent) && percent <= 100 ? percent / 100.0 : null;
}
