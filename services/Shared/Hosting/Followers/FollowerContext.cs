using Broadsheet.Hosting.Messaging;

namespace Broadsheet.Hosting.Followers;

/// <summary>The services that every <see cref="ArticleFollower"/> needs.</summary>
public sealed record FollowerContext(IHttpClientFactory Clients, BusConnectionMonitor Bus, TimeProvider Time);
