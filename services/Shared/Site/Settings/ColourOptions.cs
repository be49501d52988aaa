using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Site.Settings;

/// <summary>A colour for the light and the dark design.</summary>
public partial class ColourOptions
{
    /// <summary>
    /// Colour in the light design, as <c>#rrggbb</c>. It is darkened where text would be hard to read.
    /// </summary>
    public string? Light { get; set; }

    /// <summary>Colour in the dark design; by default derived from the light one.</summary>
    public string? Dark { get; set; }

    /// <summary>Error messages for colours that cannot be read.</summary>
    public IEnumerable<Problem> Problems()
    {
        foreach (var colour in new[] { Light, Dark })
            if (colour is not null && !Colour().IsMatch(colour))
                yield return new Problem($"{colour} is not a colour; write it like #8c1d2c.").WithCode("colour");
        if (Light is null && Dark is not null)
            yield return new Problem("give the light one too.").WithCode("lightColour");
    }

    [GeneratedRegex("^#[0-9A-Fa-f]{6}$", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Colour();
}
