using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using Broadsheet.Api;
using Broadsheet.Contracts;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Admin.Access;

/// <summary>
/// Sessions of the operators' pages. The browser has a random token in a cookie, which scripts cannot read and other
/// sites cannot use. The token's hash is stored, so a session is valid in every process. It ends when its key is
/// removed, after a fixed time, after some time without use, or when the operator signs out.
/// </summary>
internal sealed class OperatorSessionService(ApiKeyVerifier keys, IOperatorSessionStore sessions, TimeProvider time)
{
    private const string Cookie = "broadsheet-ops";
    private const int TokenBytes = 32;
    private const int MaxFailures = 5;
    private const int MaxClients = 10_000;
    private static readonly TimeSpan MaxAge = TimeSpan.FromHours(12);
    private static readonly TimeSpan MaxIdle = TimeSpan.FromHours(2);
    private static readonly TimeSpan UsageInterval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan LockTime = TimeSpan.FromMinutes(10);

    private readonly ConcurrentDictionary<string, Failures> failures = new();

    private sealed record Failures(int Count, DateTimeOffset Since);

    /// <summary>
    /// The token that the forms of a signed-in operator send back. It proves that a form comes from this site. Null if
    /// the request is not signed in.
    /// </summary>
    public async Task<string?> GetFormTokenAsync(HttpContext context)
    {
        if (GetToken(context) is not { } token)
            return null;
        var (now, id, cancellation) = (time.Now(), ApiKeyRecord.ComputeHash(token), context.RequestAborted);
        if (
            await sessions.FindAsync(id, cancellation) is not { } session
            || now >= session.EndsAt
            || now - session.LastUsed >= MaxIdle
            || !await keys.IsOperatorAsync(session.KeyHash, cancellation)
        )
            return null;
        if (now - session.LastUsed >= UsageInterval)
            await sessions.SetLastUsedAsync(id, now, cancellation);
        return Convert.ToHexStringLower(HMACSHA256.HashData(Encoding.ASCII.GetBytes(token), "form of /ops"u8));
    }

    /// <summary>
    /// Whether a form was sent from a page of this site: its token is right, and the browser does not name another
    /// site.
    /// </summary>
    public static bool IsOwnForm(HttpContext context, string proof, string? given) =>
        IsSameSite(context.Request)
        && CryptographicOperations.FixedTimeEquals(Encoding.ASCII.GetBytes(proof), Encoding.UTF8.GetBytes(given ?? ""));

    /// <summary>Whether the browser does not say that another site sent the request (Fetch Metadata).</summary>
    public static bool IsSameSite(HttpRequest request) =>
        request.Headers["Sec-Fetch-Site"].ToString() is "" or "same-origin" or "none";

    /// <summary>Whether this client has sent too many wrong keys. Its requests are then refused unread.</summary>
    public bool IsLocked(HttpContext context) =>
        failures.TryGetValue(GetClient(context), out var known)
        && time.GetUtcNow() - known.Since < LockTime
        && known.Count >= MaxFailures;

    /// <summary>Signs in with a key.</summary>
    public async Task<SignInOutcome> SignInAsync(HttpContext context, string? key)
    {
        if (IsLocked(context))
            return SignInOutcome.TooManyAttempts;
        var (client, now, cancellation) = (GetClient(context), time.Now(), context.RequestAborted);
        var keyHash = string.IsNullOrWhiteSpace(key) || key.Length > 500 ? null : ApiKeyRecord.ComputeHash(key.Trim());
        if (keyHash is null || !await keys.IsOperatorAsync(keyHash, cancellation))
        {
            foreach (var (other, old) in failures.Count > MaxClients ? failures.ToArray() : [])
                if (now - old.Since >= LockTime || failures.Count > 2 * MaxClients)
                    failures.TryRemove(other, out _);
            failures.AddOrUpdate(client, new Failures(1, now), (_, before) =>
                now - before.Since < LockTime ? before with { Count = before.Count + 1 } : new Failures(1, now)
            );
            return SignInOutcome.WrongKey;
        }
        failures.TryRemove(client, out _);
        var token = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(TokenBytes));
        var session = new OperatorSession
        {
            Id = ApiKeyRecord.ComputeHash(token),
            KeyHash = keyHash,
            EndsAt = now + MaxAge,
            LastUsed = now,
        };
        await sessions.AddAsync(session, now, cancellation);
        SetCookie(context, token, MaxAge);
        return SignInOutcome.Done;
    }

    /// <summary>Signs out. Copies of the cookie lose access too.</summary>
    public async Task SignOutAsync(HttpContext context)
    {
        if (GetToken(context) is { } token)
            await sessions.RemoveAsync(ApiKeyRecord.ComputeHash(token), context.RequestAborted);
        SetCookie(context, "", TimeSpan.Zero);
    }

    public static string? GetToken(HttpContext context) =>
        context.Request.Cookies[CookieName(context)] is { Length: 2 * TokenBytes } token ? token : null;

    private static void SetCookie(HttpContext context, string token, TimeSpan life) =>
        context.Response.Cookies.Append(
            CookieName(context),
            token,
            new CookieOptions
            {
                HttpOnly = true,
                SameSite = SameSiteMode.Strict,
                Secure = IsHttps(context),
                Path = IsHttps(context) ? "/" : "/ops",
                MaxAge = life,
                IsEssential = true,
            }
        );

    // With this prefix, browsers accept the cookie only over HTTPS and only from this host (RFC 6265bis, 4.1.3.2).
    private static string CookieName(HttpContext context) => IsHttps(context) ? "__Host-" + Cookie : Cookie;

    // The gateway sets this header to the scheme of the browser's request.
    private static bool IsHttps(HttpContext context) =>
        context.Request.IsHttps || context.Request.Headers["X-Forwarded-Proto"] == "https";

    // The gateway replaces this header, and only the gateway can connect to this port.
    private static string GetClient(HttpContext context) =>
        context.Request.Headers["X-Forwarded-For"].LastOrDefault()?.Split(',')[^1].Trim() is { Length: > 0 } forwarded
            ? forwarded
            : context.Connection.RemoteIpAddress?.ToString() ?? "";
}
