using System.Globalization;
using System.Net;
using System.Text;
using Broadsheet.Api;
using Broadsheet.Api.Retries;
using Broadsheet.Clients;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;

namespace Broadsheet.Admin.Access;

/// <summary>
/// Checks the key of a request for another service's part of the API, and passes the request on. The service applies
/// the scopes and limits, as the modules in this process do.
/// </summary>
internal static class ModuleApiForwarder
{
    private static readonly string[] RequestHeaders =
    [
        "If-Match",
        "If-None-Match",
        "Prefer",
        Idempotency.Header,
        OnBehalfOf.NameHeader,
    ];
    private static readonly string[] ResponseHeaders =
    [
        "Location",
        "Allow",
        "Retry-After",
        "Preference-Applied",
        Idempotency.ReplayHeader,
        UnknownFields.Header,
    ];

    public static void MapModuleApis(this IEndpointRouteBuilder routes)
    {
        foreach (var module in routes.ServiceProvider.GetRequiredService<ModuleCatalog>().ListWithRemoteApi())
        foreach (var path in module.ApiPaths)
            routes
                .Map(path, context => ForwardAsync(context, module))
                .RequireAuthorization(ApiGroups.KeyPolicy)
                .RequireScope(ScopePolicy.AnyScope);
    }

    private static async Task ForwardAsync(HttpContext context, ModuleManifest module)
    {
        var services = context.RequestServices;
        var name = CultureInfo.InvariantCulture.TextInfo.ToTitleCase(module.Service);
        if (!services.GetRequiredService<ModuleCatalog>().Modules.Contains(module))
        {
            var missing = new Problem(
                $"This needs the service {name}. Start it and set Services__{name}.",
                StatusCodes.Status404NotFound
            );
            await missing.ToHttpResult().ExecuteAsync(context);
            return;
        }

        var request = services.GetRequiredService<ModuleClient>().CreateApiRequest(context.Request, module) with
        {
            Prepare = sent => AddHeaders(sent, context),
            Intercept = response => Task.FromResult(CheckResponse(response, context, name)),
        };
        if (!await services.GetRequiredService<ServiceForwarder>().TryForwardAsync(context, request))
            await DescribeOutage($"The service {name} is not responding.").ExecuteAsync(context);
    }

    private static void AddHeaders(HttpRequestMessage sent, HttpContext context)
    {
        sent.Headers.Add(ForwardedCaller.Header, ForwardedCaller.Write(context));
        foreach (var name in RequestHeaders)
        {
            var value = context.Request.Headers[name].ToString();
            // A client may send a name without encoding it, which no HTTP client passes on.
            if (context.Request.Headers.ContainsKey(name))
                sent.Headers.TryAddWithoutValidation(name, Ascii.IsValid(value) ? value : Uri.EscapeDataString(value));
        }
    }

    private static IResult? CheckResponse(HttpResponseMessage response, HttpContext context, string service)
    {
        // A client would take the 404 of an earlier release for a missing record.
        if (response.StatusCode == HttpStatusCode.NotFound && !response.Headers.Contains(ForwardedCaller.Header))
            return DescribeOutage($"The service {service} has not been upgraded yet.");

        foreach (var (name, values) in response.Headers.NonValidated.Concat(response.Content.Headers.NonValidated))
            if (ResponseHeaders.Contains(name, StringComparer.OrdinalIgnoreCase))
                context.Response.Headers[name] = values.ToArray();
        return null;
    }

    private static IResult DescribeOutage(string reason) =>
        Results.Problem($"{reason} Repeat the request later.", statusCode: StatusCodes.Status503ServiceUnavailable);
}
