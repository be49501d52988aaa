using Microsoft.AspNetCore.Http.Metadata;

namespace Broadsheet.Api;

/// <summary>
/// Lets JSON endpoints take the content type that <c>curl -d</c> sends by default. Another site's form gains nothing by
/// this, because it cannot send a key.
/// </summary>
public static class UnlabelledJson
{
    public const string MediaType = "application/x-www-form-urlencoded";

    public static void AcceptUnlabelledJson(this IEndpointConventionBuilder endpoints) =>
        endpoints.Finally(endpoint =>
        {
            if (
                endpoint.Metadata.OfType<IAcceptsMetadata>().LastOrDefault() is { } body
                && body.ContentTypes.Contains("application/json")
            )
                endpoint.Metadata[endpoint.Metadata.IndexOf(body)] = new AcceptsMetadata(
                    [.. body.ContentTypes, MediaType],
                    body.RequestType,
                    body.IsOptional
                );
        });
}
