using Broadsheet.Hosting.Disk;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.People;
using Broadsheet.Newsroom.People.Links;
using Broadsheet.Site;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.FirstRun;

/// <summary>
/// Ends the start with the site's URL and, until an administrator exists, the link that creates one. Only a terminal
/// gets the link: logs are sent elsewhere and kept, so they get the command that prints it.
/// </summary>
internal sealed partial class StartBanner(
    IServiceScopeFactory scopes,
    IHostApplicationLifetime lifetime,
    IConfiguration configuration,
    IOptions<SiteOptions> site,
    DataFolder data,
    HealthCheckService health,
    TimeProvider time,
    ILogger<StartBanner> logger
) : BackgroundService
{
    // The log is written by another thread, and its lines of the start come first.
    private static readonly TimeSpan LogDelay = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan LongestWait = TimeSpan.FromSeconds(30);

    private bool IsInContainer => configuration["DOTNET_RUNNING_IN_CONTAINER"] == "true";

    private bool IsDistributed => configuration.GetConnectionString("RabbitMQ") is { Length: > 0 };

    private string Command =>
        IsDistributed ? "dotnet Broadsheet.Newsroom.dll people first-link (where the newsroom runs, with its settings)"
        : IsInContainer ? "docker exec CONTAINER broadsheet people first-link"
        : $"broadsheet people first-link --Data '{data.Root}'";

    private string KeyFile => Path.Combine(data.Root, "api-key");

    protected override async Task ExecuteAsync(CancellationToken stopping)
    {
        var started = new TaskCompletionSource();
        await using var registration = lifetime.ApplicationStarted.Register(started.SetResult);
        await started.Task.WaitAsync(stopping);
        for (var delay = LogDelay; ; delay = RetryDelay)
        {
            await Task.Delay(delay, time, stopping);
            try
            {
                await PrintAsync(stopping);
                return;
            }
            catch (Exception) when (!stopping.IsCancellationRequested)
            {
                // The readiness check reports the missing store.
            }
        }
    }

    private async Task PrintAsync(CancellationToken stopping)
    {
        await using var scope = scopes.CreateAsyncScope();
        var isFirst = !await scope
            .ServiceProvider.GetRequiredService<PeopleDirectory>()
            .HasAdministratorAsync(stopping);
        if (Console.IsOutputRedirected || IsInContainer || IsDistributed)
        {
            if (isFirst)
                LogCommand(logger, site.Value.Address, Command);
            return;
        }
        await WaitForOthersAsync(stopping);
        var banner =
            $"\n  Your site   {site.Value.Address}\n  Newsroom    {site.Value.NewsroomAddressOf("/newsroom")}\n";
        if (File.Exists(KeyFile))
            banner += $"  API key     in {KeyFile}\n";
        if (isFirst)
        {
            var links = scope.ServiceProvider.GetRequiredService<OneTimeLinks>();
            var link = await links.IssueAsync(LinkPurpose.FirstAdministrator, null, new(Role.Administrator, null));
            banner += $"\n  Open this link to create your account. It works once, for a day:\n  {link.Url}\n";
        }
        Console.WriteLine(banner);
    }

    // The other services log a line when they have caught up, and when the samples are loaded.
    private async Task WaitForOthersAsync(CancellationToken stopping)
    {
        var began = time.GetTimestamp();
        while (time.GetElapsedTime(began) < LongestWait && !await IsSettledAsync(stopping))
            await Task.Delay(LogDelay, time, stopping);
        await Task.Delay(LogDelay, time, stopping);
    }

    private async Task<bool> IsSettledAsync(CancellationToken stopping) =>
        !File.Exists(Path.Combine(data.Root, "samples-unfinished"))
        && (await health.CheckHealthAsync(stopping)).Status != HealthStatus.Unhealthy;

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "The site is at {Url}. Print the link that creates its first administrator with: {Command}"
    )]
    private static partial void LogCommand(ILogger logger, string url, string command);
}
