namespace Broadsheet.Api;

/// <summary>The way in which a section limit applies to an endpoint.</summary>
public enum SectionReach
{
    /// <summary>It concerns the whole site, so a caller with a limit is rejected.</summary>
    Site,

    /// <summary>It concerns the article that the route value <c>id</c> names, which must be within the limit.</summary>
    Article,

    /// <summary>Its handler applies the limit, because the body or stored data decide the sections.</summary>
    Handler,

    /// <summary>It concerns no section.</summary>
    None,
}
