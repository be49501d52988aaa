using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Metrics;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Drafts.Api;
using Broadsheet.Newsroom.Drafts.Pages;
using Broadsheet.Newsroom.Drafts.Publishing;
using Broadsheet.Site.Pictures;
using Broadsheet.Stores.Documents;
using Broadsheet.Web;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Broadsheet.Newsroom.Drafts;

/// <summary>Registers drafts, their API and the editor.</summary>
internal static class DraftRegistration
{
    public static void AddDrafts(this WebApplicationBuilder builder)
    {
        var services = builder.Services;
        services.AddDocuments(NewsroomService.Name, Draft.Schema);
        services.AddDocuments(NewsroomService.Name, DraftSave.Schema);
        services.AddDocuments(NewsroomService.Name, DraftVersion.Schema);
        services.AddDocuments(NewsroomService.Name, DraftPresence.Schema);
        services.AddScoped<DraftStore>().AddScoped<DraftLists>().AddScoped<DraftWorkflow>().AddScoped<DraftComments>();
        services.AddScoped<DraftOpener>().AddScoped<DraftSync>().AddScoped<DraftChecker>().AddScoped<DraftPublisher>();
        services.AddScoped<DraftPreview>().AddScoped<DraftMail>().AddScoped<DraftSections>().AddJob<DraftUpkeep>();
        services.AddScoped<DraftHistory>().AddScoped<DraftSchedule>().AddScoped<SiteChecklist>();
        services.AddDocuments(NewsroomService.Name, StoredOrder.Schema);
        services.AddSingleton<OrderStore>().AddScoped<OrderRunner>().AddScoped<StepRunner>().AddJob<OrderFinisher>();
        services.AddScoped<PublishGuard>().AddScoped<ArticleSender>().AddScoped<DraftMarker>();
        services.AddScoped<PublishFronts>().AddScoped<PublishMailer>();
        services.AddScoped<DraftNotifier>().AddScoped<DraftInput>();
        services
            .AddScoped<PageDrafts>()
            .AddScoped<PagePublisher>()
            .AddScoped<DraftTranslator>()
            .AddScoped<QuickFixes>();
        services.TryAddSingleton<PictureRules>();
        builder.AddMeasurement("drafts", async (provider, cancellation) =>
        {
            var drafts = provider.GetRequiredService<DocumentCollection<Draft>>();
            foreach (var state in DraftRules.OpenStates)
                SiteMetrics.Drafts.Record(
                    await drafts.CountAsync(new(Draft.ByState.Is(state)), cancellation),
                    new KeyValuePair<string, object?>("state", state.ToString())
                );
        });
    }

    public static void MapDrafts(this IEndpointRouteBuilder routes, RouteGroupBuilder pages)
    {
        routes.MapApiGroup("/api/drafts").MapDraftsApi();
        routes.MapApiGroup("/newsroom/api/drafts").MapDraftsApi();
        pages.MapGroup("/api").ApplyConventions().Require(Permissions.Write).MapEditorApi();
        pages.MapGroup("").Require(Permissions.Write).MapDraftPages();
    }
}
