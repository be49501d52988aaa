using Broadsheet.Api;
using Broadsheet.Clients;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Backup;
using Broadsheet.Hosting.Modules;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Articles;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Comments;
using Broadsheet.Newsroom.Connections;
using Broadsheet.Newsroom.Desk;
using Broadsheet.Newsroom.Drafts;
using Broadsheet.Newsroom.Drafts.Api;
using Broadsheet.Newsroom.FirstRun;
using Broadsheet.Newsroom.Fronts;
using Broadsheet.Newsroom.Guard;
using Broadsheet.Newsroom.Help;
using Broadsheet.Newsroom.History;
using Broadsheet.Newsroom.Imports;
using Broadsheet.Newsroom.Inbox;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.Legal;
using Broadsheet.Newsroom.Library;
using Broadsheet.Newsroom.Live;
using Broadsheet.Newsroom.Mail;
using Broadsheet.Newsroom.Members;
using Broadsheet.Newsroom.Newsletters;
using Broadsheet.Newsroom.Operations;
using Broadsheet.Newsroom.Overview;
using Broadsheet.Newsroom.People;
using Broadsheet.Newsroom.People.Sessions;
using Broadsheet.Newsroom.Planning;
using Broadsheet.Newsroom.Redirects;
using Broadsheet.Newsroom.Settings;
using Broadsheet.Newsroom.Social;
using Broadsheet.Newsroom.Sponsors;
using Broadsheet.Newsroom.StaticPages;
using Broadsheet.Newsroom.Terms;
using Broadsheet.Stores;
using Broadsheet.Stores.Documents;
using MassTransit;

namespace Broadsheet.Newsroom;

/// <summary>
/// Lets people write, review, publish and correct articles in a browser. Stores people and drafts. Published articles
/// stay in Storage, and are read and changed through the article API.
/// </summary>
public sealed class NewsroomService() : SiteModule(ModuleManifest.Find("newsroom"))
{
    /// <summary>The first line of <c>--help</c>.</summary>
    public const string About = "Broadsheet newsroom: pages on which people write, review and publish articles.";

    /// <summary>Name of the service in databases, backups and status reports.</summary>
    internal const string Name = "newsroom";

    /// <summary>Registers the services of Newsroom.</summary>
    public override void Add(WebApplicationBuilder builder)
    {
        builder.AddDatabase(Name);
        builder.AddReadiness("newsroom store", async (services, cancellation) =>
        {
            await services.GetRequiredService<DocumentCollection<Person>>().FindAsync("", cancellation);
            return null;
        });
        builder.Services.AddHttpContextAccessor().AddRazorComponents();
        builder.Services.AddScoped(services => services.GetRequiredService<IHttpContextAccessor>().HttpContext!);
        builder.Services.AddScoped(services => services.GetRequiredService<HttpContext>().Features.Get<Actor>()!);
        builder.Services.AddScoped<UiText>().AddScoped<KeyVerifier>().AddSingleton<FormerSection>();
        // Before the writer of JSON, which takes every problem.
        builder.Services.Insert(0, ServiceDescriptor.Singleton<IProblemDetailsWriter, RetryPageWriter>());
        builder.AddIngestionClient();
        builder.AddRenderingClient();
        builder.AddSearchClient();
        builder.Services.AddScoped<IngestionClientFactory>().AddScoped<OpsForwarder>().AddScoped<KnownSections>();
        builder.Services.AddScoped(services => services.GetRequiredService<IngestionClientFactory>().Create());
        builder.AddPeople();
        builder.AddStaffMail();
        builder.Services.AddConnectionForms();
        builder.Services.AddScoped<SocialAccountForms>().AddScoped<SocialPostForms>();
        builder.Services.AddHostedService<StartBanner>();
        builder.Services.AddDocuments(Name, AuditEntry.Schema);
        builder.Services.AddScoped<AuditLog>();
        builder.Services.AddRequestRecords(Name);
        builder.AddDrafts();
        builder.AddDesk();
        builder.Services.AddSingleton<HelpSearch>().AddScoped<HelpPages>();
        builder.AddPlanning();
        builder.AddSettingsPages();
        builder.Services.AddScoped<SetupChecklist>();
        builder.AddHistory();
        builder.Services.AddScoped<RedirectPages>().AddScoped<StaticPageForms>().AddScoped<SponsorForms>();
        builder.Services.AddScoped<LegalForms>();
        builder.AddTerms();
        builder.AddInbox();
        builder.Services.AddScoped<HeldPostForm>();
        builder.AddFronts();
        builder.AddMediaLibrary();
        builder.AddLiveBlogs();
        builder.AddNewsletters();
        builder.AddMembers();
        builder.AddComments();
    }

    public override void AddConsumers(IBusRegistrationConfigurator bus) => bus.AddConsumer<RecordAct>();

    public override ModuleEraser CreateEraser(IServiceProvider services) =>
        ActivatorUtilities.CreateInstance<DraftEraser>(services);

    /// <summary>Adds the middleware of Newsroom's requests. Call it after routing.</summary>
    public override void Use(IApplicationBuilder app) => app.UseWhen(AccessMiddleware.Applies, newsroom =>
        {
            newsroom.UseGatewayHeaders();
            newsroom.UseMiddleware<SessionMiddleware>();
            newsroom.UseWhen(context => !context.Request.Path.StartsWithSegments("/api"), ResultCookie.UseResultCookie);
            newsroom.UseMiddleware<AccessMiddleware>();
        });

    /// <summary>Maps the pages, and the API for programs and for the pages' scripts.</summary>
    public override void Map(IEndpointRouteBuilder routes)
    {
        // AccessMiddleware rejects requests from other sites, so forms need no token.
        var pages = routes.MapGroup("/newsroom").DisableAntiforgery().ExcludeFromDescription();
        pages.MapGet("/assets/{name}", StaticAssets.Serve).AllowAnonymous();
        routes.MapDrafts(pages);

        routes.MapDraftImport();
        routes.MapDraftExport();
        routes.MapPeople(pages);
        pages.MapStaffMail();
        pages.MapConnectionForms();
        routes.MapAudit(pages);
        pages.MapSetup();
        pages.MapSettings();
        pages.MapDesk();
        HelpPages.Map(pages);
        pages.MapCalendar();
        pages.MapOverview();
        pages.MapAddress();
        OpsForwarder.Map(pages);
        pages.MapHistory();
        RedirectPages.Map(pages);
        StaticPageForms.Map(pages);
        SponsorForms.Map(pages);
        SocialAccountForms.Map(pages);
        SocialPostForms.Map(pages);
        LegalForms.Map(pages);
        pages.MapTerms();
        pages.MapImports();
        HeldPostForm.Map(pages);
        pages.MapInbox();
        pages.MapFronts();
        pages.MapMediaLibrary();
        routes.MapLiveBlogs(pages);
        pages.MapNewsletters();
        pages.MapMembers();
        pages.MapComments();
    }
}
