namespace Broadsheet.Site.Settings;

/// <summary>An author of the publication, found by the name in an article's byline.</summary>
public sealed class AuthorOptions
{
    /// <summary>The name, as bylines write it.</summary>
    public string Name { get; set; } = "";

    /// <summary>Position or field, such as <c>Science editor</c>.</summary>
    public string? Role { get; set; }

    /// <summary>A sentence or two for the author's page.</summary>
    public string? About { get; set; }

    /// <summary>A square photograph: a PNG or WebP file beside the publication's file.</summary>
    public string? Photo { get; set; }
}
