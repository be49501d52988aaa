namespace Broadsheet.Gateway.Cache;

/// <summary>The content of a cache. Each kind has its own service and memory limit.</summary>
internal enum ContentKind
{
    /// <summary>Responses of Rendering: pages, feeds, scripts.</summary>
    Page,

    /// <summary>Renditions from Storage.</summary>
    Picture,
}
