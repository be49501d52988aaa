namespace Broadsheet.Localization;

/// <summary>The audiences of the interface text. Each has keys of its own.</summary>
public enum TextSet
{
    /// <summary>The public site, its mail and the gateway's error pages.</summary>
    Readers,

    /// <summary>The newsroom's pages, scripts and mail.</summary>
    Newsroom,

    /// <summary>The pages of <c>/ops</c>, which the newsroom also shows.</summary>
    Ops,
}
