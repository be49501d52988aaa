using System.Collections.Concurrent;
using System.Diagnostics;
using Broadsheet.Hosting.Jobs;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Http;

namespace Broadsheet.Tests.EndToEnd.Hosted;

/// <summary>Watches the events and jobs of the programs of one hosted site, to tell when it has settled.</summary>
public sealed class SiteActivity
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan ShortestPause = TimeSpan.FromMilliseconds(2);

    private readonly ConcurrentDictionary<string, IBackgroundJob[]> jobsByProgram = new();
    private readonly Lock gate = new();
    private Task current = Task.CompletedTask;
    private Task? next;
    private long outsideRequests;

    /// <summary>The clock of all programs.</summary>
    public SiteClock Clock { get; } = new();

    /// <summary>Gets the requests between the services, like <c>GET /media/ID</c>, while it is set.</summary>
    public ConcurrentQueue<string>? ServiceRequests { get; set; }

    internal BusTraffic Bus { get; } = new();

    private IEnumerable<IBackgroundJob> Jobs => jobsByProgram.Values.SelectMany(jobs => jobs);

    // Grows whenever the site does something that may give a job or a consumer new work.
    private long Effects => Bus.Published + Volatile.Read(ref outsideRequests);

    /// <summary>Returns when no event is under way, all jobs are idle, and those that poll have found nothing.</summary>
    /// <exception cref="TimeoutException">The site stays busy. The message says with what.</exception>
    public Task SettleAsync()
    {
        // Callers share the next run. Each with its own would keep waking the jobs for which the others wait.
        lock (gate)
            return next ??= RunAfterAsync(current);
    }

    internal void Configure(string program, IServiceCollection services)
    {
        services.AddSingleton<TimeProvider>(Clock);
        services.ConfigureHttpClientDefaults(client => client.AddHttpMessageHandler(() => new RequestCounter(this)));
        // These time-outs are not on the clock, and some are only seconds long.
        services.PostConfigureAll<HttpClientFactoryOptions>(options =>
            options.HttpClientActions.Add(client => client.Timeout = Limit)
        );
        Bus.Observe(program, services);
    }

    internal void Add(string program, IServiceProvider services) =>
        jobsByProgram[program] = [
            .. services.GetServices<IHostedService>().OfType<IBackgroundJob>(),
            .. services.GetServices<IBackgroundJob>(),
            .. services.GetServices<Job>(),
        ];

    internal void Remove(string program)
    {
        jobsByProgram.TryRemove(program, out _);
        Bus.Forget();
    }

    private async Task RunAfterAsync(Task earlier)
    {
        await earlier.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ForceYielding);
        lock (gate)
            (current, next) = (next!, null);
        var started = Stopwatch.GetTimestamp();
        await WaitUntilIdleAsync(started);
        long before;
        do
        {
            before = Effects;
            foreach (var job in Jobs)
                job.PollNow();
            await WaitUntilIdleAsync(started);
        } while (Effects != before);
    }

    private async Task WaitUntilIdleAsync(long started)
    {
        while (true)
        {
            // Looks twice, because work can pass to a part that was just seen idle from one that is seen next.
            var before = Effects;
            List<string> busy = [.. ListBusy(), .. ListBusy()];
            var waited = Stopwatch.GetElapsedTime(started);
            if (waited > Limit)
                throw new TimeoutException(
                    $"The site has not settled within {Limit.TotalSeconds} s. Busy: {string.Join(", ", busy.Distinct())}"
                );
            if (busy.Count == 0 && Effects == before)
                return;
            await Task.Delay(ShortestPause + waited / 20);
        }
    }

    private IEnumerable<string> ListBusy() =>
        Bus.ListUnderWay().Concat(Jobs.Where(job => !job.IsIdle).Select(job => job.ToString()!));

    // Requests between the services have the token. They do not count, because every reader causes them.
    private sealed class RequestCounter(SiteActivity activity) : DelegatingHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            if (!request.Headers.Contains("Broadsheet-Token"))
                Interlocked.Increment(ref activity.outsideRequests);
            else
                activity.ServiceRequests?.Enqueue($"{request.Method} {request.RequestUri!.AbsolutePath}");
            return base.SendAsync(request, cancellationToken);
        }
    }
}
