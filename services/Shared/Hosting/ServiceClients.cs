using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Broadsheet.Hosting;

/// <summary>
/// HTTP clients for requests from one service to another. Each has the name of the service that it calls.
/// </summary>
public static class ServiceClients
{
    /// <summary>
    /// Adds the named client for a service (<c>storage</c>, <c>search</c> …) at <c>Services:{name}</c>, by default
    /// <c>http://{name}:8080</c>, with retries, time limits and a circuit breaker.
    /// </summary>
    public static void AddServiceClient(this IHostApplicationBuilder builder, string service)
    {
        // A second registration in the same process would retry each retry.
        if (builder.Properties.TryAdd((typeof(ServiceClients), service), true))
            builder
                .Services.AddHttpClient(service, client => client.ConfigureForService(builder.Configuration, service))
                .AddStandardResilienceHandler();
    }

    /// <summary>Gives a client the address of a service and the service token.</summary>
    public static void ConfigureForService(this HttpClient client, IConfiguration configuration, string service)
    {
        client.BaseAddress = configuration.GetServiceAddress(service);
        client.SendServiceToken(configuration);
    }

    /// <summary>Whether the site has a newsroom: <c>Services:Newsroom</c> is set.</summary>
    public static bool HasNewsroom(this IConfiguration configuration) =>
        !string.IsNullOrWhiteSpace(configuration[$"Services:{ServiceOptions.NewsroomName}"]);

    /// <summary>Whether the site has Audience: <c>Services:Audience</c> is set.</summary>
    public static bool HasAudience(this IConfiguration configuration) =>
        !string.IsNullOrWhiteSpace(configuration[$"Services:{ServiceOptions.AudienceName}"]);

    /// <summary>Whether the site converts recordings: <c>Services:Transcoder</c> is set.</summary>
    public static bool HasTranscoder(this IConfiguration configuration) =>
        !string.IsNullOrWhiteSpace(configuration[$"Services:{ServiceOptions.TranscoderName}"]);

    /// <summary>The address at which a service answers other services.</summary>
    /// <exception cref="StartException">The configured address is not an http or https address.</exception>
    public static Uri GetServiceAddress(this IConfiguration configuration, string service)
    {
        var address = configuration[$"Services:{service}"] is { Length: > 0 } configured
            ? configured
            : $"http://{service}:8080";
        return Uri.TryCreate(address, UriKind.Absolute, out var found) && found.Scheme is "http" or "https"
            ? found
            : throw new StartException(
                $"Services__{service} is “{address}”: it must be an address like http://{service}:8080."
            );
    }
}
