using Broadsheet.Clients.Audience;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Outside;
using Broadsheet.Mail;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;
using Broadsheet.Newsroom.People.Links;
using Broadsheet.Site;
using Broadsheet.Site.Comments;
using Broadsheet.Site.Legal;
using Broadsheet.Site.Settings;
using Broadsheet.Site.Terms;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.FirstRun;

/// <summary>The steps of setting up a publication. Nobody ticks them: each follows from the site's state.</summary>
internal sealed class SetupChecklist(
    HttpContext context,
    IngestionClient api,
    ConnectionClient audience,
    Mailer mailer,
    [FromKeyedServices(MailRegistration.RelayName)] OutsideMonitor relay,
    SiteRecords records,
    DocumentCollection<Person> people,
    DocumentCollection<AuditEntry> log,
    OneTimeLinks links,
    IOptions<SiteOptions> site
)
{
    // The name in deploy/publication.json, which the first start copies.
    private const string SampleName = "The Oster Courier";

    private static readonly TimeSpan BackupAge = TimeSpan.FromDays(8);
    private static readonly TimeSpan TimeLimit = TimeSpan.FromSeconds(10);
    private static readonly SiteOptions Defaults = new();

    /// <summary>Whether a service did not answer, so that steps may be open that are done.</summary>
    public bool IsIncomplete { get; private set; }

    /// <summary>The steps that every publication takes before it goes live, all in the browser.</summary>
    public async Task<List<SetupStep>> ListNeededAsync()
    {
        var own = site.Value;
        var samples = await ReadAsync(api.Within(TimeLimit).Operations.ListSamplesAsync());
        // Sections, colours and the logo of the sample publication leave with its files.
        var isOwn = samples is { Files: [], NeedsRestart: false };
        var hasSections = own.GetTaxonomy().ListSections().Any(section => isOwn || !section.Value.IsConfigured);
        var hasDesign =
            own.GetUploads().Logo is not null
            || own.Theme != Defaults.Theme
            || (isOwn && (own.Logo ?? own.Colour.Light ?? own.Css) is not null);
        var legal = LegalPages.Resolve(records, own.Language);
        var hasRelay = mailer.Relay is not null && mailer.ReachesReaders && relay.IsWorking;
        List<SetupStep> steps =
        [
            new("name", "/newsroom/settings", own.Name != Defaults.Name && own.Name != SampleName),
            new("design", "/newsroom/settings#field-logo", hasDesign),
            new("sections", "/newsroom/sections", hasSections),
            new("article", null, await HasPublishedAsync()),
            new("legal", "/newsroom/legal", legal is { Imprint: not null, Privacy: not null }),
            new("mail", "/newsroom/mail", hasRelay),
        ];
        if (samples is { Articles: > 0 } or { Files.Count: > 0 })
            steps.Insert(0, new("samples", "/newsroom/setup/samples", IsDone: false));
        return steps;
    }

    public async Task<List<SetupStep>> ListOptionalAsync()
    {
        var colleagues = await people.CountAsync(new() { IsScan = true }, context.RequestAborted) - 1;
        var invitations = await links.ListInvitationsAsync();
        var sources = await ReadAsync(api.Within(TimeLimit).Operations.ListSourcesAsync());
        List<SetupStep> steps =
        [
            new("invite", "/newsroom/people#invite", colleagues + invitations.Count > 0),
            new("source", null, sources is [_, ..]),
        ];
        if (!NewsroomMap.ReachesReaders(context))
            return steps;
        var stripe = await ReadAsync(audience.ReadStripeAsync());
        return
        [
            new("stripe", "/newsroom/payments", stripe is { HasKey: true, HasWebhook: true }),
            new("tier", "/newsroom/members/tier", site.Value.Tiers.Exists(tier => tier.IsSold())),
            new("newsletter", "/newsroom/newsletters/edit", site.Value.Newsletters.Count > 0),
            new("comments", "/newsroom/comment-settings", CommentSettings.Record.Read(records).Enabled),
            .. steps,
        ];
    }

    /// <summary>The steps that need access to the server.</summary>
    public async Task<List<SetupStep>> ListOperatorsAsync()
    {
        var status = await ReadAsync(api.Within(TimeLimit).Operations.ReadStatusAsync());
        var hasBackup = status?.Backup is { Failure: null } backup && status.Time - backup.LastAt < BackupAge;
        return
        [
            new(
                "https",
                ManualUrl.Root + "/deployment/https",
                new Uri(site.Value.Address).Scheme == Uri.UriSchemeHttps
            ),
            new("backups", "/newsroom/backups", hasBackup),
        ];
    }

    // The samples are articles too, so only those that a person has published or imported count.
    private async Task<bool> HasPublishedAsync()
    {
        var published = new DocumentQuery<AuditEntry>(
            AuditEntry.ByAction.In(["draft.Published", "inbox.published", "import.started"])
        )
        {
            Limit = 1,
            IsScan = true,
        };
        return (await log.ListAsync(published, context.RequestAborted)).Count > 0;
    }

    private async Task<T?> ReadAsync<T>(Task<Result<T>> call)
        where T : class
    {
        var value = await call.OrNullIfUnavailableAsync();
        IsIncomplete |= value is null;
        return value;
    }
}
