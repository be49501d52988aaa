using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Site.Members;
using Microsoft.Extensions.Caching.Memory;

namespace Broadsheet.Gateway.Members;

/// <summary>
/// Asks Audience what a session or a gift link opens. An answer holds for a minute, or for a day while Audience is
/// down. Unknown credentials are not kept, so invented ones cannot displace those of members.
/// </summary>
internal sealed partial class AccessCache(IHttpClientFactory clients, TimeProvider time, ILogger<AccessCache> logger)
    : IDisposable
{
    public const string ClientName = "reader-access";

    private const int MaxAnswers = 250_000;

    private static readonly TimeSpan Life = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan LifeInOutage = TimeSpan.FromDays(1);

    // Known members do not wait for an Audience that has just failed.
    private static readonly TimeSpan RestAfterFailure = TimeSpan.FromSeconds(10);

    private readonly MemoryCache answers = new(new MemoryCacheOptions { SizeLimit = MaxAnswers });

    // In ticks; 0 while Audience answers.
    private long failedAt;

    /// <summary>The last answer, if it need not be renewed.</summary>
    public ReaderAccess? FindFresh(AccessQuery query)
    {
        var isResting = time.GetUtcNow().UtcTicks - Volatile.Read(ref failedAt) < RestAfterFailure.Ticks;
        return Find(query, isResting ? LifeInOutage : Life);
    }

    /// <summary>Audience's answer, or else the last one. Null if there is neither.</summary>
    public async Task<ReaderAccess?> RenewAsync(AccessQuery query)
    {
        try
        {
            var askedAt = time.GetUtcNow();
            using var response = await clients.CreateClient(ClientName).PostAsJsonAsync(AccessQuery.Path, query);
            var access = await response
                .EnsureSuccessStatusCode()
                .Content.ReadFromJsonAsync<ReaderAccess>(JsonDefaults.Options);
            Volatile.Write(ref failedAt, 0);
            if (access is { Levels.Count: > 0 })
                Keep(query, new(access, askedAt));
            else
                answers.Remove(query);
            return access;
        }
        catch (Exception exception)
            when (exception is HttpRequestException or OperationCanceledException or JsonException)
        {
            if (Interlocked.Exchange(ref failedAt, time.GetUtcNow().UtcTicks) == 0)
                Log.Unreachable(logger, exception.Message);
            return Find(query, LifeInOutage);
        }
    }

    /// <summary>Has an answer renewed at its next use. It still serves in an outage.</summary>
    public void Expire(AccessQuery query)
    {
        var outdated = time.GetUtcNow() - Life;
        if (answers.TryGetValue(query, out Answer? known) && known!.AskedAt > outdated)
            Keep(query, known with { AskedAt = outdated });
    }

    public void Dispose() => answers.Dispose();

    private ReaderAccess? Find(AccessQuery query, TimeSpan maxAge) =>
        answers.TryGetValue(query, out Answer? known) && time.GetUtcNow() - known!.AskedAt < maxAge
            ? known.Access
            : null;

    private void Keep(AccessQuery query, Answer answer) =>
        answers.Set(
            query,
            answer,
            new MemoryCacheEntryOptions { Size = 1, AbsoluteExpirationRelativeToNow = LifeInOutage }
        );

    private sealed record Answer(ReaderAccess Access, DateTimeOffset AskedAt);

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Audience is unreachable ({Reason}); known members read on")]
        public static partial void Unreachable(ILogger logger, string reason);
    }
}
