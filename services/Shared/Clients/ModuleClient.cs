using System.Text.Json.Nodes;
using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Backup;
using Broadsheet.Hosting.Modules;
using Broadsheet.Hosting.Senders;

namespace Broadsheet.Clients;

/// <summary>Calls the endpoints of the module contract, which every service has, at any service.</summary>
public sealed class ModuleClient(
    IHttpClientFactory clients,
    TimeProvider time,
    ServiceForwarder forwarder,
    IConfiguration configuration
) : ServiceClient(clients, time, nameof(ModuleClient), Unavailable)
{
    private static readonly Problem Unavailable = new Problem(
        "The service is not responding.",
        StatusCodes.Status503ServiceUnavailable
    ).WithCode("unavailable");

    public Task<Result<BackupContents>> ListPartsAsync(ModuleManifest service, CancellationToken cancellation) =>
        GetAsync<BackupContents>(GetUrl(service, service.BackupPath), cancellation);

    /// <inheritdoc cref="Sender.ListInUseAsync"/>
    public Task<Result<string[]>> ListSendersInUseAsync(ModuleManifest service, CancellationToken cancellation) =>
        GetAsync<string[]>(GetUrl(service, Sender.GetPath(service.Service)), cancellation);

    /// <summary>Forwards a request of a backup or a restore. False if the service does not answer.</summary>
    public Task<bool> TryForwardPartAsync(HttpContext context, ModuleManifest service, string path) =>
        // The answer may take minutes. The gateway closes connections that are idle.
        forwarder.TryForwardAsync(
            context,
            new(nameof(ModuleClient), GetUrl(service, $"{service.BackupPath}/{path}{context.Request.QueryString}"))
            {
                Timeout = Timeout.InfiniteTimeSpan,
            }
        );

    /// <inheritdoc cref="ModuleEraser.EraseAsync"/>
    public Task<Result<string[]>> EraseAsync(
        ModuleManifest service,
        DraftErasure erasure,
        CancellationToken cancellation
    ) => PostAsync<string[]>(GetUrl(service, service.ErasurePath + DraftErasure.Path), erasure, cancellation);

    /// <inheritdoc cref="ModuleEraser.FindEditedAsync"/>
    public Task<Result<string[]>> FindEditedAsync(
        ModuleManifest service,
        IReadOnlyList<string> articleIds,
        CancellationToken cancellation
    ) => PostAsync<string[]>(GetUrl(service, service.ErasurePath + DraftErasure.EditedPath), articleIds, cancellation);

    /// <summary>
    /// The messages that a service has sent with an article. A kill report must not wait long for it.
    /// </summary>
    public Task<Result<SentCount>> CountSentAsync(ModuleManifest service, string id, CancellationToken cancellation) =>
        SendAsync<SentCount>(
            new(HttpMethod.Get, GetUrl(service, $"{service.SentCountPath}/{id}")) { Timeout = TimeSpan.FromSeconds(2) },
            cancellation
        );

    /// <summary>The response of <c>/health/ready</c>, whatever its status. It throws if there is none.</summary>
    public Task<HttpResponseMessage> ReadReadinessAsync(ModuleManifest service, CancellationToken cancellation) =>
        CreateClient().GetAsync(GetUrl(service, Health.ReadyPath), cancellation);

    /// <summary>The version of one process of a service; empty if it names none.</summary>
    public async Task<string> ReadVersionAsync(ModuleManifest service)
    {
        var request = new ServiceRequest(HttpMethod.Get, GetUrl(service, Health.ReadyPath))
        {
            Timeout = TimeSpan.FromSeconds(5),
        };
        var health = await SendAsync<JsonObject>(request, default).RequireAsync();
        return (string?)health["version"] ?? "";
    }

    /// <summary>The request that passes one of the API on to the same path of a service.</summary>
    public ForwardedRequest CreateApiRequest(HttpRequest request, ModuleManifest service) =>
        // Below the 30 s for which the gateway waits.
        new(nameof(ModuleClient), GetUrl(service, request.Path + request.QueryString))
        {
            Timeout = TimeSpan.FromSeconds(25),
        };

    private string GetUrl(ModuleManifest service, string? path) =>
        configuration.GetServiceAddress(service.Service).GetLeftPart(UriPartial.Authority) + path;
}
