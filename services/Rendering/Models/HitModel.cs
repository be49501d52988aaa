namespace Broadsheet.Rendering.Models;

/// <summary>A search result.</summary>
internal sealed record HitModel
{
    /// <summary>The headline, with matches in <c>mark</c> elements.</summary>
    public SafeHtml Headline { get; init; }

    /// <summary>A passage of the public text, marked likewise.</summary>
    public SafeHtml Extract { get; init; }

    /// <summary>The article's page.</summary>
    public required string Url { get; init; }

    /// <summary>The attributes <c>lang</c> and <c>dir</c>, if its language differs from the text around it.</summary>
    public SafeHtml Lang { get; init; }

    /// <summary>The sponsor's label, or else the section. Required.</summary>
    public string? Kicker { get; init; }

    /// <summary>A class that sets <c>--hue</c>.</summary>
    public required string Colour { get; init; }

    /// <summary>Its first picture.</summary>
    public PictureModel? Picture { get; init; }

    /// <summary>Its source.</summary>
    public string? Source { get; init; }

    /// <summary>The time of its first publication.</summary>
    public required TimeModel Published { get; init; }

    // The label that must be shown with it; null unless it is sponsored.
    internal string? Sponsorship { get; init; }
}
