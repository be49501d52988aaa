using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.Options;

namespace Broadsheet.Gateway.Tls;

/// <summary>
/// The TLS certificate, loaded from PEM files and reloaded when their content changes. New connections get the new
/// certificate, and no connection is refused or cut. Reloading Kestrel's configuration would do both.
/// </summary>
internal sealed partial class ServerCertificate : Job
{
    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(10);

    private readonly string file;
    private readonly string keyFile;

    private readonly ILogger<ServerCertificate> logger;
    private byte[] contentHash;
    private string? lastError;
    private volatile SslStreamCertificateContext current;

    /// <summary>Loads the certificate.</summary>
    /// <exception cref="StartException">The files cannot be read or contain no certificate with its
    /// key.</exception>
    public ServerCertificate(IOptions<GatewayOptions> options, ILogger<ServerCertificate> logger)
        : base(new("certificate", CheckInterval) { FirstPause = CheckInterval })
    {
        (file, keyFile) = (
            options.Value.CertificateFile!,
            options.Value.CertificateKeyFile ?? options.Value.CertificateFile!
        );
        this.logger = logger;
        try
        {
            contentHash = HashFiles();
            current = LoadCertificate();
        }
        catch (Exception exception)
            when (exception is IOException or UnauthorizedAccessException or CryptographicException or ArgumentException
            )
        {
            throw new StartException(
                $"No certificate with its key in {Files}: {exception.Message} "
                    + "Set Gateway:CertificateFile and Gateway:CertificateKeyFile to PEM files.",
                exception
            );
        }
    }

    /// <summary>Thumbprint of the certificate in use.</summary>
    public string Thumbprint => current.TargetCertificate.Thumbprint;

    private string Files => file == keyFile ? file : $"{file} and {keyFile}";

    /// <summary>Makes the server's TLS endpoints use the certificate.</summary>
    public void ConfigureKestrel(KestrelServerOptions kestrel) =>
        kestrel.ConfigureHttpsDefaults(https =>
        {
            https.ServerCertificate = current.TargetCertificate;
            https.OnAuthenticate = (_, ssl) => ssl.ServerCertificateContext = current;
        });

    /// <summary>
    /// Reloads the certificate if the files have changed. Keeps the previous one if they are invalid, as while only one
    /// of the two is written.
    /// </summary>
    public void ReloadIfChanged()
    {
        try
        {
            var newHash = HashFiles();
            if (newHash.AsSpan().SequenceEqual(contentHash))
                return;
            current = LoadCertificate();
            contentHash = newHash;
            lastError = null;
            Log.Reloaded(logger, file, current.TargetCertificate.NotAfter.ToUniversalTime());
        }
        catch (Exception exception)
            when (exception is IOException or UnauthorizedAccessException or CryptographicException or ArgumentException
            )
        {
            if (lastError != exception.Message)
                Log.ReloadFailed(
                    logger,
                    Files,
                    exception.Message,
                    current.TargetCertificate.NotAfter.ToUniversalTime()
                );
            lastError = exception.Message;
        }
    }

    public override Task RunAsync(CancellationToken stopping)
    {
        ReloadIfChanged();
        return Task.CompletedTask;
    }

    // Compares content instead of times: a symbolic link that points to another file keeps its time.
    private byte[] HashFiles() =>
        [.. SHA256.HashData(File.ReadAllBytes(file)), .. SHA256.HashData(File.ReadAllBytes(keyFile))];

    private SslStreamCertificateContext LoadCertificate()
    {
        var chain = new X509Certificate2Collection();
        chain.ImportFromPemFile(file);
        // Offline, so that the start does not wait for other servers. The chain in the file is sent.
        return SslStreamCertificateContext.Create(
            X509Certificate2.CreateFromPemFile(file, keyFile),
            chain,
            offline: true
        );
    }

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Information,
            Message = "Loaded the new certificate from {File}, valid until {Until:u}"
        )]
        public static partial void Reloaded(ILogger logger, string file, DateTime until);

        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "No valid certificate with its key in {Files} ({Reason}). "
                + "The previous one stays in use and is valid until {Until:u}"
        )]
        public static partial void ReloadFailed(ILogger logger, string files, string reason, DateTime until);
    }
}
