using Broadsheet.Api;
using Broadsheet.Api.Retries;
using Broadsheet.Audience.Account;
using Broadsheet.Audience.Api;
using Broadsheet.Audience.Comments;
using Broadsheet.Audience.Desk;
using Broadsheet.Audience.Feedback;
using Broadsheet.Audience.Lists;
using Broadsheet.Audience.Members;
using Broadsheet.Audience.Payments;
using Broadsheet.Audience.Push;
using Broadsheet.Audience.Readers;
using Broadsheet.Audience.Sendings;
using Broadsheet.Clients;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Modules;
using Broadsheet.Mail;
using Broadsheet.Site.Newsletters;
using Broadsheet.Stores;
using Broadsheet.Stores.Connections;
using Broadsheet.Stores.Documents;
using Broadsheet.Stores.People;
using Broadsheet.Stores.Sessions;

namespace Broadsheet.Audience;

/// <summary>
/// Keeps readers' addresses, choices and memberships, and sends them newsletters and notifications. It stores no word
/// of an article: Rendering makes each message from the stories that are public when it leaves.
/// </summary>
public sealed class AudienceService() : SiteModule(ModuleManifest.Find(Name))
{
    /// <summary>The first line of <c>--help</c>.</summary>
    public const string About = "Broadsheet audience: keeps readers' subscriptions, and sends mail and notifications.";

    internal const string Name = ServiceOptions.AudienceName;

    public override void Add(WebApplicationBuilder builder)
    {
        builder.AddValidatedOptions<AudienceOptions>("Audience");
        builder.AddDatabase(Name);
        builder.AddApi(Manifest.Service);
        StoredSiteRecords.AddCopy(builder, Name, needsRedirects: false);
        builder.AddReadiness("audience store", async (services, cancellation) =>
        {
            await services.GetRequiredService<DocumentCollection<Reader>>().FindAsync("", cancellation);
            return null;
        });
        builder.AddWarning("audience hold", services => services.GetRequiredService<RestoreHold>().Warning);
        builder.AddWarning("audience accounts", services => services.GetRequiredService<AccountMerger>().Warning);
        builder.AddPersonEraser(Name);
        builder.Services.AddSavedConnections(Name);
        builder.AddMail();
        builder.Services.AddSavedMail(Name);
        builder.AddRenderingClient();
        builder.AddTimelineClient();
        AddCollections(builder.Services);
        builder.Services.AddSingleton<ReaderStore>().AddSingleton<ReaderImporter>().AddSingleton<SignUpLimits>();
        builder.Services.AddSingleton<AccountPages>().AddSingleton<SignUp>().AddSingleton<Preferences>();
        builder.Services.AddSingleton<PushSignUp>().AddSingleton<VapidKeys>();
        builder.Services.AddSingleton<SendingStore>().AddSingleton<RestoreHold>().AddSingleton<DigestPlanner>();
        builder
            .Services.AddSingleton<MailChannel>()
            .AddSingleton<PushChannel>()
            .AddSingleton<PushPlanner>()
            .AddSingleton<AlertPreviews>();
        builder.Services.AddSingleton<SendingDesk>().AddSingleton<MailPreviews>().AddSingleton<CorrectionDesk>();
        builder.Services.AddSingleton<MailAllowance>().AddSingleton<BounceRecorder>().AddSingleton<FailureDesk>();
        builder.Services.AddSingleton<BounceDesk>();
        builder.Services.AddSingleton<ReportRoutes>().AddSingleton<ReportRecorder>().AddSingleton<SubscriberDesk>();
        AddJobs(builder.Services);
        AddMembers(builder.Services);
        builder.AddValidatedOptions<StripeOptions>("Stripe");
        AddPayments(builder.Services);
        builder.Services.AddComments();
        builder.Services.AddSenders();
        builder.Services.AddSingleton<StripeConnector>();
        builder.AddOutsideChecks();
    }

    public override void Use(IApplicationBuilder app) =>
        app.UseWhen(
            context => context.Request.Path.StartsWithSegments(AccountPaths.Root),
            account =>
            {
                account.UseGatewayHeaders();
                account.UseFormResults(AccountPages.FindSessionToken, context =>
                    Results.Redirect(FormResults.GetUrl(context.Request))
                );
                account.Use(account.ApplicationServices.GetRequiredService<AccountPages>().ExplainFullDiskAsync);
                account.Use(account.ApplicationServices.GetRequiredService<AccountPages>().ExplainMissingAsync);
            }
        );

    public override void Map(IEndpointRouteBuilder routes)
    {
        routes.MapAccount();
        routes.MapDesk();
        routes.MapMemberPages();
        routes.MapMemberDesk();
        routes.MapConnections();
        routes.MapMembersApi();
        routes.MapSubscribersApi();
        routes.MapComments();
        ReportRoutes.Map(routes);
    }

    public override ModuleEraser CreateEraser(IServiceProvider services) =>
        ActivatorUtilities.CreateInstance<MailFileEraser>(services);

    internal static void AddCollections(IServiceCollection services)
    {
        services.AddDocuments(Name, Reader.Schema, (provider, reader, cancellation) =>
            provider.GetRequiredService<AccountMerger>().RestoreAsync(reader, cancellation)
        );
        services.AddDocuments(Name, Device.Schema, RestoreHold.RestoreAsync(Device.Schema));
        services.AddDocuments(Name, Sending.Schema, (provider, sending, cancellation) =>
            provider.GetRequiredService<SendingStore>().RestoreAsync(sending, cancellation)
        );
        services.AddDocuments(Name, Recipient.Schema);
        services.AddDocuments(Name, VapidKey.Schema);
        services.AddDocuments(Name, Confirmation.Schema);
        services.AddDocuments(Name, LimitCount.Schema);
        services.AddDocuments(Name, Marker.Schema);
        services.AddDocuments(Name, MailUsage.Schema);
    }

    private static void AddJobs(IServiceCollection services)
    {
        services.AddJob<ConfirmationMailer>();
        services.AddJob<ScheduleFollower>();
        services.AddJob<Statistics>();

        services.AddJob<MailDispatcher>();
        services.AddJob<PushDispatcher>();
        services.AddJob<DigestPlanner>(new("digests", TimeSpan.FromSeconds(30)), (planner, stopping) =>
            planner.RunAsync(stopping)
        );
        services.AddJob<PushPlanner>(
            new("push-planning", TimeSpan.FromSeconds(10)) { IsPolling = true, IsRoutine = true },
            (planner, stopping) => planner.RunAsync(stopping)
        );
        services.AddJob<Retention>(new("audience-retention", TimeSpan.FromHours(1)), (retention, stopping) =>
            retention.RunAsync(stopping)
        );
    }

    internal static void AddMembers(IServiceCollection services)
    {
        services.AddDocuments(Name, Member.Schema, (provider, member, cancellation) =>
            provider.GetRequiredService<Reconciler>().RestoreAsync(member, cancellation)
        );
        services.AddDocuments(Name, SignInRequest.Schema);
        services.AddPersonalRecords(Name, Session.Schema, provider => provider.OpenDocuments(Name, Session.Schema));
        services.AddJob<AccountMerger>();
        services.AddSingleton<MemberStore>().AddSingleton<ReaderSessions>().AddSingleton<GiftLinks>();
        services
            .AddSingleton<MemberDesk>()
            .AddSingleton<MemberImporter>()
            .AddSingleton<MemberExport>()
            .AddSingleton<MemberRowMatcher>();
        services.AddSingleton<MemberDirectory>().AddSingleton<AddressChanger>().AddSingleton<CodeMailer>();
        services.AddJob<MemberAnnouncer>();
        services.AddJob<MemberStatistics>();
        services.AddScoped<Visitor>().AddScoped<CodeSignIn>().AddScoped<OwnAccount>().AddScoped<GiftForms>();
        services.AddScoped<CheckoutTerms>().AddScoped<CancellationForms>().AddSingleton<CancellationMailer>();
    }

    internal static void AddPayments(IServiceCollection services)
    {
        services.AddSingleton(new OutageCause(exception => exception is Stripe.StripeException));
        services.AddDocuments(Name, Donation.Schema);
        services.AddDocuments(Name, StripeHint.Schema);
        services.AddDocuments(Name, UnlinkedCustomer.Schema);
        services.AddSingleton<StripeApi>().AddSingleton<Billing>().AddSingleton<ReaderEraser>();
        services.AddSingleton<StripeLedger>().AddSingleton<StripeCatalog>().AddSingleton<StripePages>();
        services.AddSingleton<CustomerMatcher>().AddSingleton<SubscriptionSeller>().AddSingleton<PaymentRecorder>();
        services
            .AddSingleton<StripeWebhook>()
            .AddSingleton<AttentionDesk>()
            .AddScoped<PaymentForms>()
            .AddScoped<JoinForms>();
        services.AddJob<StripeSetupCheck>();
        services.AddJob<StripeSync>();
        services.AddJob<Reconciler>();
        services.AddSingleton<ISiteRecordListener>(provider => provider.GetRequiredService<Reconciler>());
    }
}
