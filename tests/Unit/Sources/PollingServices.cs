using Broadsheet.Clients.Storage;
using Broadsheet.Fetching;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Ingestion;
using Broadsheet.Ingestion.Intake;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Intake.Api;
using Broadsheet.Ingestion.Intake.Review;
using Broadsheet.Ingestion.Sources;
using Broadsheet.Ingestion.Sources.Admin;
using Broadsheet.Ingestion.Sources.Polling;
using Broadsheet.Ingestion.Sources.WebSub;
using Broadsheet.Site;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace Broadsheet.Tests.Unit.Sources;

/// <summary>
/// The services that poll sources, with a SQLite file and a fake network. The outbox is not started, so it stores
/// articles and sends none.
/// </summary>
internal sealed class PollingServices : IDisposable
{
    private readonly IngestionDatabase file;
    private readonly HostThrottle hosts;
    private readonly IOptions<IngestionOptions> options;
    private readonly TimeProvider time;

    public PollingServices(
        string folder,
        IHttpClientFactory network,
        TimeProvider time,
        ReadingQueue? queue = null,
        IngestionOptions? options = null
    )
    {
        this.time = time;
        this.options = Options.Create(options ?? new IngestionOptions());
        file = new IngestionDatabase(Path.Combine(folder, "ingestion.db"));
        hosts = new HostThrottle(this.options.Value.PollsPerHost, time);
        Sources = new SqliteSourceStore(file.Sqlite);
        Acceptances = new SqliteAcceptanceStore(file.Sqlite);
        Queue = queue ?? new ReadingQueue(time);
        var fetcher = new Fetcher(network, this.options.Value.Fetch, time);
        var subscriptions = new SqliteDocumentCollection<Subscription>(file.Sqlite, SubscriptionStore.Schema);
        var finder = new KilledArticleFinder(
            new(new AbsentService(), TimeProvider.System),
            NullLogger<KilledArticleFinder>.Instance
        );
        var bus = new BusConnectionMonitor(NullLogger<BusConnectionMonitor>.Instance);
        Reviews = new SqliteDocumentCollection<ReviewItem>(file.Sqlite, ReviewItem.Schema);
        var outbox = new Outbox(Acceptances, null!, null!, null!, null!, null!, time, NullLogger<Outbox>.Instance);
        var storage = new StorageClient(
            network,
            TimeProvider.System,
            null!,
            new IntakeProgress(
                new(Acceptances, bus, this.options, time),
                Acceptances,
                null!,
                null!,
                this.options,
                null!
            )
        );
        var changes = new ChangeLog(new SqliteDocumentCollection<ChangeLog.Entry>(file.Sqlite, ChangeLog.Schema));
        var intake = new ArticleIntake(
            outbox,
            Acceptances,
            Reviews,
            changes,
            finder,
            new(storage, Acceptances, outbox, time),
            new(null!, null!, null!),
            new(Acceptances, Reviews, null!, time),
            time
        );
        Poller = new FeedPoller(
            fetcher,
            Sources,
            new FeedIngestor(
                intake,
                new DeliveryNotices(storage, finder, Reviews, time),
                Sources,
                fetcher,
                Options.Create(Site),
                time
            ),
            Queue,
            hosts,
            new HubSubscriber(
                subscriptions,
                network,
                this.options,
                Options.Create(new SiteOptions()),
                time,
                NullLogger<HubSubscriber>.Instance
            ),
            this.options,
            Options.Create(Site),
            time,
            NullLogger<FeedPoller>.Instance
        );
        Admin = new SourceService(
            Sources,
            subscriptions,
            new Discovery(fetcher, Queue, this.options, time),
            Poller,
            CreateWorker(),
            new ReviewDesk(
                Reviews,
                outbox,
                changes,
                null!,
                null!,
                null!,
                null!,
                null!,
                null!,
                time,
                NullLogger<ReviewDesk>.Instance
            ),
            time
        );
    }

    public SiteOptions Site { get; } = new();

    public SqliteSourceStore Sources { get; }

    public SqliteAcceptanceStore Acceptances { get; }

    public DocumentCollection<ReviewItem> Reviews { get; }

    public ReadingQueue Queue { get; }

    public FeedPoller Poller { get; }

    public SourceService Admin { get; }

    public PollWorker CreateWorker() =>
        new(Sources, Poller, Queue, hosts, options, time, NullLogger<PollWorker>.Instance);

    public void Dispose() => file.Dispose();
}
