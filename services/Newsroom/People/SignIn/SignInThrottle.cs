using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Stores.Documents;
using Broadsheet.Stores.Sessions;

namespace Broadsheet.Newsroom.People.SignIn;

/// <summary>
/// Slows guessing in all processes. An attempt is counted before it is checked, so concurrent ones gain nothing.
/// </summary>
internal sealed class SignInThrottle(DocumentCollection<AttemptCount> counts, UiText text, TimeProvider time)
{
    private static readonly TimeSpan FirstWait = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan LongestWait = TimeSpan.FromSeconds(15 * 60);

    /// <summary>Counts an attempt as failed, or returns the problem that it must wait.</summary>
    public async Task<Problem?> BeginAsync(params AttemptLimit[] limits)
    {
        var now = time.Now();
        await counts.RemoveAsync(AttemptCount.ByExpires.LessThan(now), default);
        foreach (var limit in limits)
        {
            var (id, mustWait) = (Tokens.Hash(limit.Name), false);
            var stored = await counts.UpsertAsync(
                id,
                known =>
                {
                    mustWait = StoredTimes.IsLeased(known?.NotBefore, LongestWait, now);
                    return mustWait ? known : Increase(known, id, limit, now);
                },
                default
            );
            if (!mustWait)
                continue;
            var wait = stored!.NotBefore - now;
            return new(text["signIn.wait", (int)Math.Ceiling(wait.TotalMinutes)], StatusCodes.Status429TooManyRequests);
        }
        return null;
    }

    /// <summary>Takes back an attempt that has succeeded.</summary>
    public async Task ForgiveAsync(params AttemptLimit[] limits)
    {
        foreach (var limit in limits)
            await counts.ChangeAsync(
                Tokens.Hash(limit.Name),
                known => known with { Count = limit.IsShared ? known.Count - 1 : 0, NotBefore = default },
                default
            );
    }

    /// <summary>Returns true once for a code or challenge, so that nobody can replay it while it is valid.</summary>
    public async Task<bool> TrySpendAsync(string secret)
    {
        var spent = new AttemptCount(Tokens.Hash("spent " + secret), 1, default, time.Now() + StepTickets.Lifetime);
        return ReferenceEquals(spent, await counts.UpsertAsync(spent.Id, known => known ?? spent, default));
    }

    private static AttemptCount Increase(AttemptCount? known, string id, AttemptLimit limit, DateTimeOffset now)
    {
        var count = (known?.Count ?? 0) + 1;
        var wait = Backoff.GetPause(count - limit.FreeAttempts + 1, FirstWait, LongestWait);
        var notBefore = count < limit.FreeAttempts ? default : now + wait;
        return new(id, count, notBefore, known?.Expires ?? now + limit.Window);
    }
}
