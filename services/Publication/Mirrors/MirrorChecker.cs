using System.Security.Cryptography;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Fetching;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Site.Addresses;

namespace Broadsheet.Publication.Mirrors;

/// <summary>
/// Regularly checks whether each enabled mirror reaches this site. It sends a random challenge to
/// <c>/.well-known/broadsheet</c>. Only the site's own gateways can answer it, and only if the mirror forwards its host
/// name. So a parked domain or a copied page does not count as a mirror, nor does a mirror that the site could not
/// switch off.
/// </summary>
internal sealed partial class MirrorChecker(
    MirrorService mirrors,
    Fetcher fetcher,
    PublicationOptions options,
    TimeProvider time,
    ILogger<MirrorChecker> logger
) : Job(new("mirror-checks", options.MirrorCheckEvery) { IsRoutine = true, IsEnabled = mirrors.Addresses.Count > 0 })
{
    // The pause after a failure, doubled after each further one. A mirror counts as unreachable after the second
    // failure.
    private static readonly TimeSpan FirstRetry = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan LongestCheck = TimeSpan.FromSeconds(10);

    private readonly Dictionary<string, int> failures = [];

    // A mirror has failed once, which decides nothing.
    private volatile bool isUndecided;

    /// <summary>Starts a check at once.</summary>
    public void CheckNow() => Wake();

    /// <summary>Pause before the next round. It depends on the mirror with the most consecutive failures.</summary>
    internal static TimeSpan GetPause(int failures, TimeSpan interval) =>
        failures == 0 ? interval : Backoff.GetPause(failures, FirstRetry, interval);

    public override void PollNow()
    {
        if (isUndecided && IsIdle)
            Wake();
    }

    public override async Task RunAsync(CancellationToken stopping)
    {
        await CheckAllAsync(stopping);
        NextPause = GetPause(failures.Values.DefaultIfEmpty().Max(), options.MirrorCheckEvery);
        isUndecided = failures.ContainsValue(1);
    }

    private async Task CheckAllAsync(CancellationToken stopping)
    {
        // The site record is missing at the first start, and lags after a crash or a write by an earlier release.
        var shared = await mirrors.GetStateAsync(stopping);
        await mirrors.ShareAsync(shared, stopping);
        foreach (var mirror in await mirrors.ListAsync(stopping))
        {
            if (!mirror.On)
            {
                failures.Remove(mirror.Host);
                continue;
            }
            var problem = await CheckMirrorAsync(mirror, shared.Secret, stopping);
            failures[mirror.Host] = problem is null ? 0 : failures.GetValueOrDefault(mirror.Host) + 1;
            if (mirror.Reachable ? failures[mirror.Host] < 2 : problem is not null && problem == mirror.Problem)
                continue;
            if (problem is null)
                Log.Found(logger, mirror.Address);
            else
                Log.NotFound(logger, mirror.Address, problem);
            var now = time.Now();
            await mirrors.ChangeAsync(
                mirror.Host,
                state => state with { Reachable = problem is null, Problem = problem, Since = now },
                stopping
            );
        }
    }

    private async Task<string?> CheckMirrorAsync(MirrorReport mirror, string secret, CancellationToken stopping)
    {
        var challenge = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(16));
        var address = new Uri($"{mirror.Address}{MirrorChallenge.EndpointPath}?challenge={challenge}");
        using var limit = new CancellationTokenSource(LongestCheck, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(limit.Token, stopping);
        Result<FetchResponse> answer;
        try
        {
            answer = await fetcher.GetAsync(address, null, null, either.Token);
        }
        catch (OperationCanceledException) when (!stopping.IsCancellationRequested)
        {
            return $"{mirror.Host} did not answer within {LongestCheck.TotalSeconds:0} seconds.";
        }
        if (!answer.Ok)
            return answer.Problem.Detail;
        if (answer.Value.Address != address)
            return $"{mirror.Host} leads to {answer.Value.Address.Host} instead of being answered itself. Point its name at the gateway.";
        return
            Encoding.UTF8.GetString(answer.Value.Content).Trim()
            == MirrorChallenge.ComputeAnswer(secret, challenge, mirror.Host)
            ? null
            : $"{mirror.Host} is answered by something else than this site, or by a proxy that does not pass the Host header on. Point it at the gateway and let it keep the header.";
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Information, Message = "The mirror {Address} is reachable")]
        public static partial void Found(ILogger logger, string address);

        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "The mirror {Address} is not reachable, so pages do not link to it: {Problem}"
        )]
        public static partial void NotFound(ILogger logger, string address, string problem);
    }
}
