namespace Broadsheet.Gateway.Limits;

/// <summary>The kinds of requests with a rate limit per client. Cached pages have none.</summary>
internal enum RateLimitKind
{
    /// <summary>A search, as a page or through the API.</summary>
    Search,

    /// <summary>Any other request to the API.</summary>
    Api,

    /// <summary>An uncached page, which Rendering must create.</summary>
    ColdPage,

    /// <summary>A picture from Storage.</summary>
    Picture,

    /// <summary>A page, script request or asset of Newsroom.</summary>
    Newsroom,

    /// <summary>
    /// Other addresses that cause work: the operators' pages, readers' subscriptions, WebSub deliveries, readiness and
    /// the mirror challenge.
    /// </summary>
    Service,
}
