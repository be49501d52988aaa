using System.Net;
using System.Net.Http.Json;
using System.Net.Security;
using System.Reflection;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Commands.Backup;
using Broadsheet.Contracts;

namespace Broadsheet.Commands.Diagnosis;

/// <summary>Collects the facts about a site. A check that fails is itself a fact.</summary>
internal static class FactsReader
{
    // ServiceToken.ProblemType of the services.
    private const string TokenProblem = "urn:broadsheet:service-token";
    private static readonly TimeSpan AnswerLimit = TimeSpan.FromSeconds(20);

    /// <summary>Version of this program, without the commit.</summary>
    public static string ToolVersion { get; } =
        typeof(FactsReader)
            .Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!
            .InformationalVersion.Split('+')[0];

    public static async Task<SiteFacts> ReadAsync(SiteClient site, string? backup, CancellationToken cancellation)
    {
        var folder = site.Access.DataFolder;
        var keyFile = folder is null ? null : Path.Combine(folder, "api-key");
        var facts = new SiteFacts
        {
            Address = site.Address,
            IsInternal = site.IsInternal,
            Now = DateTimeOffset.UtcNow,
            ToolVersion = ToolVersion,
            BackupFolder = backup,
            LocalFreeBytes = MeasureFreeSpace(folder),
            OpenKeyFile = IsReadableByOthers(keyFile) ? keyFile : null,
            LastBackup = backup is null
                ? null
                : (await new BackupFolder(backup).ReadManifestAsync(cancellation))?.CreatedAt,
        };
        if (site.Access.IsStopped)
            return facts with
            {
                StoppedFolder = folder,
                ConnectionError = "not running",
                StartFailure = await ReadStartFailureAsync(folder, cancellation),
            };
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(AnswerLimit);
        try
        {
            facts = await ReadGatewayAsync(facts, site.Access.IsVerified, limit.Token);
        }
        catch (Exception exception)
            when (exception is HttpRequestException or OperationCanceledException
                && !cancellation.IsCancellationRequested
            )
        {
            return facts with
            {
                StartFailure = facts.Address.IsLoopback ? await ReadStartFailureAsync(folder, cancellation) : null,
                ConnectionError =
                    exception is OperationCanceledException
                        ? $"no answer within {AnswerLimit.TotalSeconds} s"
                        : exception.Message,
            };
        }
        // The key is only sent to a server with a valid certificate.
        if (facts.AnsweredByOther || facts.CertificateError is not null)
            return facts;
        try
        {
            facts = await ReadStatusAsync(site, facts, limit.Token);
            return facts.Status is null || ProcessTroubleFinder.FindTroubles(facts).Any()
                ? facts
                : facts with
                {
                    StrayHits = await StrayHitReader.ReadAsync(site, limit.Token),
                };
        }
        catch (Exception exception)
            when (exception is HttpRequestException or OperationCanceledException
                && !cancellation.IsCancellationRequested
            )
        {
            // The gateway answers, but the API does not.
            return facts;
        }
    }

    private static async Task<SiteFacts> ReadStatusAsync(
        SiteClient site,
        SiteFacts facts,
        CancellationToken cancellation
    )
    {
        using var response = await site.Http.GetAsync("/api/status", cancellation);
        if (response.StatusCode == HttpStatusCode.Unauthorized)
            return facts with { KeyRefused = true };
        if (response.StatusCode == HttpStatusCode.MisdirectedRequest)
            return facts with { HostRejected = true };
        if (!response.IsSuccessStatusCode)
            return await ReadProblemAsync(facts, response, cancellation);
        return facts with
        {
            Now = DateTimeOffset.UtcNow,
            Status = await response.Content.ReadFromJsonAsync<SiteState>(JsonDefaults.Options, cancellation),
        };
    }

    private static async Task<SiteFacts> ReadProblemAsync(
        SiteFacts facts,
        HttpResponseMessage response,
        CancellationToken cancellation
    )
    {
        try
        {
            var problem = await response.Content.ReadFromJsonAsync<JsonNode>(cancellation);
            return facts with
            {
                TokenRefused = problem?["type"]?.GetValue<string>() == TokenProblem,
                ApiProblem = problem?["detail"]?.GetValue<string>(),
            };
        }
        catch (JsonException)
        {
            // A proxy in front of the site answered.
            return facts;
        }
    }

    private static async Task<string?> ReadStartFailureAsync(string? folder, CancellationToken cancellation)
    {
        var file = folder is null ? null : Path.Combine(folder, "start-failure");
        return File.Exists(file) ? await File.ReadAllTextAsync(file, cancellation) : null;
    }

    private static long? MeasureFreeSpace(string? folder)
    {
        try
        {
            return folder is null ? null : new DriveInfo(Path.GetFullPath(folder)).AvailableFreeSpace;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return null;
        }
    }

    private static bool IsReadableByOthers(string? file) =>
        !OperatingSystem.IsWindows()
        && File.Exists(file)
        && (File.GetUnixFileMode(file) & (UnixFileMode.GroupRead | UnixFileMode.OtherRead)) != 0;

    // Accepts any certificate, because a bad one is a result of the check and not its end. No key is sent here.
    private static async Task<SiteFacts> ReadGatewayAsync(
        SiteFacts facts,
        bool isVerified,
        CancellationToken cancellation
    )
    {
        var (ends, error) = (default(DateTimeOffset?), default(string));
        using var handler = new SocketsHttpHandler
        {
            UseProxy = !facts.IsInternal,
            SslOptions = new SslClientAuthenticationOptions
            {
#pragma warning disable CA5359 // The check reports a bad certificate instead of refusing it.
                RemoteCertificateValidationCallback = (_, certificate, _, errors) =>
                {
                    ends = (certificate as X509Certificate2)?.NotAfter.ToUniversalTime();
                    error = errors == SslPolicyErrors.None || isVerified ? null : errors.ToString();
                    return true;
                },
#pragma warning restore CA5359
            },
        };
        using var client = new HttpClient(handler);
        using var response = await client.GetAsync(new Uri(facts.Address, "/health/ready"), cancellation);
        ServiceState? gateway = null;
        try
        {
            gateway = await response.Content.ReadFromJsonAsync<ServiceState>(JsonDefaults.Options, cancellation);
        }
        catch (JsonException)
        {
            // Another program answers.
        }
        var isSite =
            gateway?.Status is "healthy" or "degraded" or "unhealthy" && response.Content.Headers.ContentLength != 0;
        return facts with
        {
            Gateway = isSite ? gateway! with { Name = "the site" } : null,
            AnsweredByOther = !isSite,
            CertificateEnds = ends,
            CertificateError = error,
        };
    }
}
