using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Routing;

namespace Broadsheet.Hosting.Backup;

/// <summary>The routes through which the parts of a service are listed, read and restored.</summary>
public static class BackupRoutes
{
    /// <summary>Maximum size of a request that restores records or a picture.</summary>
    public static readonly RequestSizeLimitAttribute BodyLimit = new(200_000_000);

    /// <summary>Maps <c>{part}</c> below a path. Only the site's own processes may reach it.</summary>
    public static void MapBackupParts(this IEndpointRouteBuilder routes, string path, string service)
    {
        var group = routes.MapGroup(path).ExcludeFromDescription();
        group.MapGet("/{part}", HandleAsync);
        group.MapPost("/{part}", HandleAsync).WithMetadata(BodyLimit);
        group.MapDelete("/{part}", HandleAsync);

        Task HandleAsync(string part, HttpContext context, IEnumerable<BackupPart> parts) =>
            parts.Find(service, part) is { } found
                ? found.HandleRequestAsync(context)
                : Results.NotFound().ExecuteAsync(context);
    }

    /// <summary>Describes the parts of a service.</summary>
    public static BackupContents Describe(this IEnumerable<BackupPart> parts, string service, bool isEmpty)
    {
        var own = parts.Where(part => part.Service == service).ToList();
        return new(
            isEmpty,
            [.. own.Select(part => part.Name)],
            [.. own.Where(part => part.Remove is not null).Select(part => part.Name)]
        )
        {
            Permanent = [.. own.Where(part => part.IsPermanent).Select(part => part.Name)],
        };
    }

    /// <summary>The part of a service with this name, or null.</summary>
    public static BackupPart? Find(this IEnumerable<BackupPart> parts, string service, string name) =>
        parts.FirstOrDefault(part => part.Service == service && part.Name == name);

    /// <summary>
    /// Writes the records for GET, restores those in the body for POST, removes <c>?id=</c> for DELETE.
    /// </summary>
    public static async Task HandleRequestAsync(this BackupPart part, HttpContext context)
    {
        var (request, cancellation) = (context.Request, context.RequestAborted);
        if (HttpMethods.IsGet(request.Method))
        {
            context.Response.ContentType = "application/x-ndjson";
            await part.WriteLinesAsync(context.Response.Body, cancellation, request.Query["since"]);
        }
        else if (HttpMethods.IsPost(request.Method))
            await Results.Ok(await part.RestoreLinesAsync(request.Body, cancellation)).ExecuteAsync(context);
        else if (part.Remove is null)
            context.Response.StatusCode = StatusCodes.Status404NotFound;
        else if (request.Query["id"] is not [{ } id])
            context.Response.StatusCode = StatusCodes.Status400BadRequest;
        else
        {
            await part.Remove(id, cancellation);
            context.Response.StatusCode = StatusCodes.Status204NoContent;
        }
    }
}
