using System.Net;
using Broadsheet.Hosting.Senders;
using Broadsheet.Site;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;

namespace Broadsheet.Fetching;

/// <summary>Registers <see cref="Fetcher"/> and its HTTP client.</summary>
public static class FetcherRegistration
{
    /// <summary>Name of a client like the fetcher's that opens a new connection for each request.</summary>
    public const string UnpooledClient = "UnpooledFetcher";

    public static void AddFetching(this WebApplicationBuilder builder)
    {
        builder.Services.TryAddSingleton(new SsrfGuardedConnector());
        builder.Services.AddSingleton<Fetcher>();
        AddClient(builder, nameof(Fetcher), Timeout.InfiniteTimeSpan);
        AddClient(builder, UnpooledClient, TimeSpan.Zero);
    }

    private static void AddClient(WebApplicationBuilder builder, string name, TimeSpan connectionLifetime)
    {
        builder
            .Services.AddHttpClient(name)
            // They would log the path of each URL, which may be a secret.
            .RemoveAllLoggers()
            .ConfigureHttpClient(
                (services, client) =>
                {
                    var site = new Uri(services.GetRequiredService<IOptions<SiteOptions>>().Value.Address);
                    // The fetcher has its own time limit, which covers all redirects.
                    client.Timeout = Timeout.InfiniteTimeSpan;
                    client.DefaultRequestHeaders.UserAgent.ParseAdd("Broadsheet/1.0");
                    client.DefaultRequestHeaders.UserAgent.ParseAdd($"(+{site.GetLeftPart(UriPartial.Authority)})");
                    client.DefaultRequestHeaders.AcceptEncoding.ParseAdd(ContentDecoder.AcceptedCodings);
                    // Some servers refuse even their feeds if HTML is not named.
                    client.DefaultRequestHeaders.Accept.ParseAdd(
                        "application/atom+xml, application/rss+xml, application/feed+json, "
                            + "application/xml;q=0.9, text/xml;q=0.9, text/html;q=0.5, */*;q=0.5"
                    );
                }
            )
            .AddHttpMessageHandler(services => new HoldHandler(services.GetService<SendingHold>()))
            .ConfigurePrimaryHttpMessageHandler(services =>
            {
                var connector = services.GetRequiredService<SsrfGuardedConnector>();
                var allowed = services.GetRequiredService<FetchOptions>().Allowed;
                return new SocketsHttpHandler
                {
                    AllowAutoRedirect = false,
                    // The handler knows no x-gzip and no stacked codings; ContentDecoder does.
                    AutomaticDecompression = DecompressionMethods.None,
                    ConnectTimeout = TimeSpan.FromSeconds(10),
                    MaxConnectionsPerServer = 2,
                    MaxResponseHeadersLength = Fetcher.MaxHeadersKiB,
                    PooledConnectionLifetime = connectionLifetime,
                    UseCookies = false,
                    // A proxy would connect for us, without the check of the address.
                    UseProxy = false,
                    ConnectCallback = (context, cancellation) =>
                        connector.ConnectAsync(context.DnsEndPoint, allowed, cancellation),
                };
            });
    }
}
