namespace Broadsheet.Site.Design;

/// <summary>An uploaded font, and where the site uses it.</summary>
public sealed record FontFace
{
    /// <summary>Id of the <see cref="UploadedFont"/>.</summary>
    public required string File { get; init; }

    /// <summary>A name for administrators, such as that of the file.</summary>
    public string? Name { get; init; }

    public FontUse Use { get; init; }

    public FontStyle Style { get; init; }

    /// <summary>The language that it is for, as a BCP 47 tag; null for all that have no font of their own.</summary>
    public string? Language { get; init; }
}
