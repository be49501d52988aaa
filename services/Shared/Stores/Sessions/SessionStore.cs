using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Stores.Sessions;

/// <summary>Keeps sessions under the hashes of their random cookies.</summary>
/// <param name="sessions">The collection of one service.</param>
/// <param name="idleLimit">Time without a request after which a session ends.</param>
/// <param name="lifetime">Time after which it ends in any case.</param>
/// <param name="time">The clock.</param>
public sealed class SessionStore(
    DocumentCollection<Session> sessions,
    TimeSpan idleLimit,
    TimeSpan lifetime,
    TimeProvider time
)
{
    private const int MaxUserAgent = 300;

    private static readonly TimeSpan LastSeenPrecision = TimeSpan.FromMinutes(5);

    public TimeSpan Lifetime => lifetime;

    public static CookieOptions CreateCookieOptions(HttpRequest request, string path, TimeSpan? maxAge) =>
        new()
        {
            Path = path,
            HttpOnly = true,
            SameSite = SameSiteMode.Lax,
            Secure = request.IsHttps,
            MaxAge = maxAge,
        };

    /// <summary>Stores a new session, and returns the value of its cookie.</summary>
    public async Task<string> StartAsync(string personId, string? stamp, HttpRequest request, string? address)
    {
        var (token, now) = (Tokens.Create(), time.Now());
        var agent = string.Concat(request.Headers.UserAgent.ToString().Take(MaxUserAgent));
        await sessions.SetAsync(new(Tokens.Hash(token), personId, stamp, now, now, agent, address), default);
        return token;
    }

    /// <summary>Finds the session of a cookie and notes its use. Null if it is unknown or has ended.</summary>
    public async Task<Session?> ResumeAsync(string? token, CancellationToken cancellation)
    {
        if (
            token is null
            || await sessions.FindAsync(Tokens.Hash(token), cancellation) is not { } session
            || !IsCurrent(session)
        )
            return null;
        if (time.Now() - session.LastSeen > LastSeenPrecision)
            await sessions.ChangeAsync(session.Id, known => known with { LastSeen = time.Now() }, default);
        return session;
    }

    /// <summary>A person's sessions, the last used first.</summary>
    public async Task<IEnumerable<Session>> ListAsync(string personId, CancellationToken cancellation) =>
        (await sessions.ListAsync(new(BelongsTo(personId)), cancellation))
            .Where(IsCurrent)
            .OrderByDescending(session => session.LastSeen);

    public Task EndAsync(string personId, string id) =>
        sessions.RemoveAsync(new DocumentQuery<Session>(BelongsTo(personId), Session.ById.Is(id)), default);

    /// <summary>Hands the sessions of an account to the one that replaces it.</summary>
    public async Task TransferAsync(string fromId, string toId)
    {
        foreach (var session in await ListAsync(fromId, default))
            await sessions.ChangeAsync(session.Id, known => known with { PersonId = toId }, default);
    }

    public Task EndAllAsync(string personId) => sessions.RemoveAsync(BelongsTo(personId), default);

    public Task RemoveIdleAsync(CancellationToken cancellation) =>
        sessions.RemoveAsync(Session.ByLastSeen.LessThan(time.Now() - idleLimit), cancellation);

    private static DocumentCondition<Session> BelongsTo(string personId) => Session.ByPersonId.Is(personId);

    private bool IsCurrent(Session session) =>
        time.Now() - session.LastSeen < idleLimit && time.Now() - session.Started < lifetime;
}
