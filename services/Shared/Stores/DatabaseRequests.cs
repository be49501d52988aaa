using Microsoft.AspNetCore.Http;

namespace Broadsheet.Stores;

/// <summary>
/// Selects the requests that an outage of the database cancels; without it, all. A gateway in the same process must
/// finish its own, so that it can serve a cached page or explain the outage.
/// </summary>
public sealed record DatabaseRequests(Func<HttpContext, bool> Includes);
