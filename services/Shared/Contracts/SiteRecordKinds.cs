namespace Broadsheet.Contracts;

/// <summary>The kinds of <see cref="SiteRecord"/>. The names are stored, and so never change.</summary>
public static class SiteRecordKinds
{
    public const string Settings = "settings";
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

    /// <summary>The only kind that is not kept in memory: an archive brings hundreds of thousands.</summary>
    public const string Redirect = "redirect";

    /// <summary>A redirect whose old URL is a regular expression.</summary>
    public const string RedirectPattern = "redirectPattern";

    /// <summary>The settings that a module has declared for itself.</summary>
    public const string ModuleSettings = "moduleSettings";
}
