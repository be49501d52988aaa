using Broadsheet.Hosting.Disk;
using Broadsheet.Newsroom.Access;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Terms;

/// <summary>The pages of sections, topics and authors.</summary>
internal static class TermRoutes
{
    public static void AddTerms(this WebApplicationBuilder builder) => builder.Services.AddScoped<TermForms>();

    public static void MapTerms(this IEndpointRouteBuilder pages)
    {
        foreach (var area in TermArea.All)
        {
            pages
                .MapGet($"/api/{area.Name}/moves", (TermForms forms) => forms.ShowMovesAsync(area))
                .Require(Permissions.Publish);
            var group = pages.MapGroup("/" + area.Name).Require(Permissions.Publish);
            group.MapGet("", (HttpRequest request, TermForms forms) => forms.ListAsync(area, request.Query));
            group.MapPost("", (IFormCollection form, TermForms forms) => forms.CreateAsync(area, form));
            group.MapGet("/{id}", (string id, string? done, TermForms forms) => forms.ShowAsync(area, id, done));
            group.MapPost("/{id}", (string id, IFormCollection form, TermForms forms) =>
                forms.SaveAsync(area, id, form)
            );
            group.MapPost("/{id}/arrange", (string id, HttpRequest request, IFormCollection form, TermForms forms) =>
                forms.ArrangeAsync(area, id, request.Query, form)
            );
            group.MapPost("/{id}/merge", (string id, IFormCollection form, TermForms forms) =>
                forms.MergeAsync(area, id, form)
            );
            group
                .MapPost("/{id}/delete", (string id, TermForms forms) => forms.DeleteAsync(area, id))
                .AllowDiskReserve();
            group.MapGet("/{id}/photo", (string id, IOptions<SiteOptions> site) => ServePhoto(area.Kind, id, site));
            group.MapPost("/{id}/photo", (string id, IFormCollection form, TermForms forms) =>
                forms.SetPhotoAsync(area, id, form)
            );
        }
    }

    private static IResult ServePhoto(TermKind kind, string id, IOptions<SiteOptions> site) =>
        site.Value.GetTaxonomy().Find(kind, id.Replace('~', '/')) switch
        {
            { Photo: { Length: > 0 } photo } => Results.Bytes(photo, "image/webp"),
            { PhotoFile: { } path } when File.Exists(path) => Results.File(
                Path.GetFullPath(path),
                Path.GetExtension(path).ToLowerInvariant() switch
                {
                    ".svg" => "image/svg+xml",
                    ".png" => "image/png",
                    _ => "image/webp",
                }
            ),
            _ => Results.NotFound(),
        };
}
