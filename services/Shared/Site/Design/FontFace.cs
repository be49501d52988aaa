namespace Broadsheet.Site.Design;

/// <summary>An uploaded font, and where the site uses it.</summary>
public sealed record FontFace
{
    /// <summary>The <c>id</c> that <c>POST /api/site/settings/fonts</c> returned.</summary>
    public required string File { get; init; }

    /// <summary>A name for administrators, such as that of the file.</summary>
    public string? Name { get; init; }

    /// <summary>Whether it is for running text or for headings.</summary>
    public FontUse Use { get; init; }

    /// <summary>The weight and slant that this file has within its family.</summary>
    public FontStyle Style { get; init; }

    /// <summary>The language that it is for, as a BCP 47 tag; absent for all that have no font of their own.</summary>
    public string? Language { get; init; }
}
