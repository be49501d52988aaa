using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Broadsheet.Api;

/// <summary>Lets a module outside Ingestion's program map endpoints with <see cref="ApiGroups"/>.</summary>
public static class ApiRegistration
{
    /// <summary>The name of the OpenAPI document.</summary>
    public const string DocumentName = "openapi";

    /// <summary>Adds the check of keys and the description. A process with Admin has both already.</summary>
    public static void AddApi(this IHostApplicationBuilder builder)
    {
        if (!builder.Properties.TryAdd(typeof(ApiRegistration), true))
            return;

        builder.Services.AddSingleton<ModuleSettingsClient>();
        var modules = builder.Services.Select(service => service.ImplementationInstance).OfType<SiteModule>();
        if (modules.Any(module => module.Manifest.Service == ServiceOptions.IngestionName))
            return;

        builder.Services.AddScopePolicy<ForwardedKeyAuthentication>(ApiGroups.KeyPolicy);
        builder.Services.AddOpenApi(DocumentName, options =>
        {
            DescribeEndpoints(options);
            options.AddDocumentTransformer(
                (document, _, _) =>
                {
                    CompleteDocument(document);
                    return Task.CompletedTask;
                }
            );
        });
    }

    /// <summary>Enables both in a service's own program. Call it after the check of the service token.</summary>
    public static WebApplication UseApi(this WebApplication app)
    {
        app.Use(
            (context, next) =>
            {
                if (context.Request.Headers.ContainsKey(ForwardedCaller.Header))
                    context.Response.Headers[ForwardedCaller.Header] = "known";
                return next(context);
            }
        );
        app.UseAuthorization().SkipDefaultAuthentication();
        var json = new Lazy<Task<string>>(() => CreateDescriptionAsync(app.Services));
        app.MapGet(ModuleHost.DescriptionPath, async () => Results.Text(await json.Value, "application/json"))
            .ExcludeFromDescription();
        return app;
    }

    /// <summary>Describes the endpoints of this process in the same way as those of every other.</summary>
    public static void DescribeEndpoints(OpenApiOptions options)
    {
        // In one process, endpoints of the other services are mapped too.
        options.ShouldInclude = endpoint =>
            endpoint.RelativePath?.StartsWith("api/", StringComparison.Ordinal) == true
            && !endpoint.RelativePath.StartsWith("api/search", StringComparison.Ordinal);
        options.AddSchemaTransformer(new SchemaDescription());
        options.AddOperationTransformer(new OperationDescription());
    }

    /// <summary>Adds the scheme of the keys, and an id for each operation.</summary>
    public static void CompleteDocument(OpenApiDocument document)
    {
        document.Components ??= new();
        document.Components.SecuritySchemes ??= new Dictionary<string, IOpenApiSecurityScheme>();
        document.Components.SecuritySchemes["key"] = new OpenApiSecurityScheme
        {
            Type = SecuritySchemeType.Http,
            Scheme = "bearer",
            Description = "An API key of the site. The first one is in the file api-key of the data folder.",
        };
        foreach (var (path, item) in document.Paths)
        foreach (var (method, operation) in item.Operations!)
            operation.OperationId = OperationDescription.CreateId(method, path);
    }

    /// <summary>
    /// The description of this process's endpoints. Creating it takes up to a second of processor time.
    /// </summary>
    public static async Task<string> CreateDescriptionAsync(IServiceProvider services)
    {
        var provider = services.GetRequiredKeyedService<IOpenApiDocumentProvider>(DocumentName);
        var document = await provider.GetOpenApiDocumentAsync();
        return await document.SerializeAsJsonAsync(OpenApiSpecVersion.OpenApi3_1);
    }
}
