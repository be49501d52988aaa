namespace Broadsheet.Contracts;

/// <summary>The kinds of <see cref="SiteRecord"/>. The names are stored, and so never change.</summary>
public static class SiteRecordKinds
{
    public const string Settings = "settings";

    /// <summary>The <see cref="AddressRecord"/>.</summary>
    public const string Address = "address";

    /// <summary>The latest <see cref="MirrorsChanged"/>. A site without mirrors has none.</summary>
    public const string Mirrors = "mirrors";
    public const string Section = "section";

    /// <summary>The former name of a renamed section that another section has taken.</summary>
    public const string ReusedSection = "reusedSection";

    public const string Topic = "topic";
    public const string Author = "author";

    /// <summary>A static page.</summary>
    public const string Page = "page";
    public const string Front = "front";
    public const string Sponsor = "sponsor";

    /// <summary>The focal point and the end of the rights of a picture.</summary>
    public const string Picture = "picture";

    /// <summary>Not kept in memory: an archive brings hundreds of thousands.</summary>
    public const string Redirect = "redirect";

    /// <summary>A redirect whose old URL is a regular expression.</summary>
    public const string RedirectPattern = "redirectPattern";

    /// <summary>The settings that a module has declared for itself.</summary>
    public const string ModuleSettings = "moduleSettings";

    /// <summary>An uploaded version of a theme.</summary>
    public const string Theme = "theme";

    /// <summary>An uploaded translation of the interface, by its BCP 47 tag.</summary>
    public const string Language = "language";

    /// <summary>An uploaded font.</summary>
    public const string Font = "font";

    /// <summary>
    /// The content of a font or of a theme's file, by its hash. It is not replicated: Rendering fetches those that it
    /// needs.
    /// </summary>
    public const string File = "file";
}
