using System.Text.Json;
using Broadsheet.Contracts;

namespace Broadsheet.Api;

/// <summary>The client of a request that Admin has authenticated and forwards to another service.</summary>
/// <param name="Key">The key, with the rights that apply to this request.</param>
/// <param name="Person">The person who has signed in to the newsroom; null for a program.</param>
public sealed record ForwardedCaller(ApiKeyRecord Key, OnBehalfOf? Person)
{
    /// <summary>Carries the caller. In a response it shows that the service knows such requests.</summary>
    public const string Header = "Broadsheet-Caller";

    /// <summary>The value of the header for a request's client.</summary>
    public static string Write(HttpContext context)
    {
        var key = context.Features.Get<ApiKeyRecord>()!;
        var caller = new ForwardedCaller(key with { Hash = key.ShortId() }, context.Features.Get<OnBehalfOf>());
        return Uri.EscapeDataString(JsonSerializer.Serialize(caller, JsonDefaults.Options));
    }

    // The gateway adds the service token to strangers' requests too, and marks them with X-Forwarded-Host.
    internal static ForwardedCaller? Read(HttpRequest request) =>
        request.Headers[Header] is [{ } value] && !request.Headers.ContainsKey("X-Forwarded-Host")
            ? JsonSerializer.Deserialize<ForwardedCaller>(Uri.UnescapeDataString(value), JsonDefaults.Options)
            : null;
}
