using Broadsheet.Hosting.Messaging;
using Broadsheet.Site.Fronts;

namespace Broadsheet.Rendering.Fronts;

/// <summary>Registers Rendering's part of fronts.</summary>
internal static class FrontRendering
{
    public static void AddFronts(this IServiceCollection services) =>
        services
            .AddSingleton<FrontReader>()
            .AddSingleton<StoryReader>()
            .AddSingleton<PageBlocks>()
            .AddSingleton<ThemeLists>()
            .AddSingleton<FrontPreviews>()
            .AddSingleton<ISiteRecordListener, FrontEvictor>();

    /// <summary>Maps the endpoints for Ingestion. The gateway forwards only GET and HEAD to Rendering.</summary>
    public static void MapFronts(this IEndpointRouteBuilder routes)
    {
        var fronts = routes.MapGroup("").ExcludeFromDescription();
        fronts.MapPost(FrontList.RenderPath, (FrontPreviews previews, CancellationToken cancellation) =>
            previews.ListAsync(cancellation)
        );
        fronts.MapPost(
            FrontPreviewOrder.RenderPath,
            (FrontPreviewOrder order, FrontPreviews previews, CancellationToken cancellation) =>
                previews.PreviewAsync(order, cancellation)
        );
    }
}
