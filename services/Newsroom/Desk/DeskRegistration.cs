using Broadsheet.Hosting.Disk;
using Broadsheet.Newsroom.Access;

namespace Broadsheet.Newsroom.Desk;

/// <summary>The desk's list, its bulk actions and the palette.</summary>
internal static class DeskRegistration
{
    public static void AddDesk(this WebApplicationBuilder builder)
    {
        builder
            .Services.AddScoped<ArchiveSearch>()
            .AddScoped<DeskLists>()
            .AddScoped<BulkRunner>()
            .AddScoped<BulkForecast>();
        builder.Services.AddScoped<DeskPages>().AddScoped<Palette>();
    }

    public static void MapDesk(this RouteGroupBuilder pages)
    {
        pages.MapGet("", (DeskPages desk) => desk.ShowAsync()).Require(Permissions.Read);
        pages
            .MapPost("", (IFormCollection form, DeskPages desk) => desk.SubmitAsync(form))
            .AllowDiskReserve()
            .Require(Permissions.Write);
        pages
            .MapGet("/api/palette", (string? q, Palette palette, CancellationToken cancellation) =>
                palette.SearchAsync(q?.Trim() ?? "", cancellation)
            )
            .Require(Permissions.Read);
    }
}
