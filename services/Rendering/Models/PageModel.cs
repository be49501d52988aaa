namespace Broadsheet.Rendering.Models;

/// <summary>The frame of a page.</summary>
internal sealed record PageModel
{
    /// <summary>
    /// <c>home</c>, <c>article</c>, <c>list</c>, <c>search</c>, <c>page</c> or <c>message</c>; nil where only the
    /// layout is themed, as for accounts.
    /// </summary>
    public string? Template { get; init; }

    /// <summary>Its title; nil on a home page.</summary>
    public string? Title { get; init; }

    /// <summary>Its absolute URL; nil for errors, previews and accounts.</summary>
    public string? Url { get; init; }

    /// <summary>The language of the interface text.</summary>
    public required string Language { get; init; }

    /// <summary>The attributes <c>lang</c> and <c>dir</c> of that language.</summary>
    public SafeHtml Lang { get; init; }

    /// <summary>A class that sets <c>--hue</c> to the colour of its section.</summary>
    public string? Colour { get; init; }

    /// <summary>The title, metadata and stylesheets, for the <c>head</c> element. Required.</summary>
    public SafeHtml Head { get; init; }

    /// <summary>The bar with breaking news.</summary>
    public SafeHtml Breaking { get; init; }

    /// <summary>The box in which readers subscribe to newsletters.</summary>
    public SafeHtml Signup { get; init; }

    /// <summary>The scripts, for the end of the <c>body</c> element. Required.</summary>
    public SafeHtml Scripts { get; init; }
}
