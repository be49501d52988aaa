using Broadsheet.Api.Retries;
using Broadsheet.Contracts;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Api;

/// <summary>The client that sends a request: its name for the history of an article, and its rights.</summary>
public static class RequestActor
{
    /// <summary>The name of the key, or its first characters if it has none. Operators' pages send no key.</summary>
    public static string GetName(HttpRequest request) =>
        request.HttpContext.Features.Get<ApiKeyRecord>()?.GetName() ?? "operator";

    /// <summary>The name and the rights of the request's key.</summary>
    public static ApiCaller Describe(HttpRequest request)
    {
        var key = request.HttpContext.Features.Get<ApiKeyRecord>()!;
        return new(
            key.ShortId(),
            GetName(request),
            key.Scopes?.Split(' ', StringSplitOptions.RemoveEmptyEntries) ?? KeyScope.All,
            key.Sections?.Split(' ')
        )
        {
            IsReviewed = IsReviewed(request),
        };
    }

    /// <summary>The client to which the stored responses of a request belong.</summary>
    public static IdempotentCaller Identify(HttpContext context)
    {
        var key = context.Features.Get<ApiKeyRecord>()!;
        return new($"{key.ShortId()} {OnBehalfOf.Read(context.Request)?.Name}", $"{key.Scopes}/{key.Sections}");
    }

    /// <summary>The sections to which the key is limited, see <see cref="Site.SectionLimit"/>.</summary>
    public static string? GetSections(HttpRequest request) =>
        request.HttpContext.Features.Get<ApiKeyRecord>()?.Sections;

    /// <summary>The policy by which the key's articles are judged.</summary>
    public static SourcePolicy GetPolicy(HttpRequest request)
    {
        var key = request.HttpContext.Features.Get<ApiKeyRecord>();
        return new(key?.Policy, key?.Profile) { Sender = SenderKind.Key };
    }

    /// <summary>Whether the client may be told what is not public.</summary>
    public static bool MayRead(HttpRequest request) =>
        KeyScope.Includes(request.HttpContext.Features.Get<ApiKeyRecord>()?.Scopes, KeyScope.Read);

    /// <summary>Whether all that the key sends is reviewed.</summary>
    public static bool IsReviewed(HttpRequest request) => GetPolicy(request).Policy == SourcePolicy.ReviewAll;

    /// <summary>Whether Newsroom sends the request for a person who has signed in there.</summary>
    public static bool IsSignedInPerson(HttpRequest request) =>
        request.HttpContext.Features.Get<OnBehalfOf>() is not null;
}
