using System.Text;
using Broadsheet.Api;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Disk;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Broadsheet.Admin.Access;

/// <summary>
/// Creates the first key if there is none, and writes it to a file that only its owner can read. The log only has
/// the file's name, because logs are sent elsewhere and kept.
/// </summary>
internal sealed partial class FirstKeyCreator(
    ApiKeyVerifier keys,
    IApiKeyStore store,
    DataFolder data,
    IConfiguration configuration,
    TimeProvider time,
    ILogger<FirstKeyCreator> logger,
    OutageSignal? outage = null
) : BackgroundService
{
    private readonly TaskCompletionSource firstAttempt = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public override async Task StartAsync(CancellationToken cancellation)
    {
        if (keys.HasConfiguredKey)
            return;

        await base.StartAsync(cancellation);
        // During an outage the process starts without the key, so that doctor can ask it for the cause.
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancellation, outage?.GetToken() ?? default);
        await firstAttempt.Task.WaitAsync(either.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    protected override async Task ExecuteAsync(CancellationToken stopping)
    {
        while (true)
        {
            try
            {
                await CreateKeyAsync(stopping);
                firstAttempt.TrySetResult();
                return;
            }
            catch (Exception exception) when (!stopping.IsCancellationRequested)
            {
                // Logged once. The readiness check goes on reporting the missing store.
                if (firstAttempt.TrySetResult())
                    Log.NoStore(logger, exception);
            }
            await Task.Delay(TimeSpan.FromSeconds(2), time, stopping);
        }
    }

    private async Task CreateKeyAsync(CancellationToken cancellation)
    {
        // Another process of this service uses the folder. It creates the key.
        if (!data.TryLock())
            return;
        var (key, stored) = ApiKeyRecord.Create("first key", time.Now());
        if (!await store.AddFirstAsync(stored, cancellation))
            return;
        string path;
        try
        {
            path = await WriteKeyFileAsync(key);
        }
        catch (Exception)
        {
            // Nobody can read this key, so it is removed. The next attempt creates another one.
            await store.RemoveAsync(stored.Hash, evenTheLast: true, CancellationToken.None);
            throw;
        }
        Log.Made(logger, RunsInContainer ? $"docker compose cp ingestion:{path} ." : $"cat {path}");
    }

    private bool RunsInContainer => configuration["DOTNET_RUNNING_IN_CONTAINER"] == "true";

    private async Task<string> WriteKeyFileAsync(string key)
    {
        var path = data.GetFilePath("api-key");
        // An existing file may be readable for other users.
        File.Delete(path);
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        await using var file = new StreamWriter(path, Encoding.ASCII, options);
        await file.WriteLineAsync(key);
        return path;
    }

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Information,
            Message = "Created the first API key, in a file that only its owner can read. Show it with: {Command}"
        )]
        public static partial void Made(ILogger logger, string command);

        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "Could not look for API keys; the first one is created as soon as the store answers"
        )]
        public static partial void NoStore(ILogger logger, Exception exception);
    }
}
