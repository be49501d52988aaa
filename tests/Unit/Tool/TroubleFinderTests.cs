using Broadsheet.Commands.Diagnosis;
using Xunit;

namespace Broadsheet.Tests.Unit.Tool;

/// <summary>
/// Each trouble that <c>broadsheet doctor</c> knows, planted alone into the facts about a healthy site.
/// </summary>
public sealed class TroubleFinderTests
{
    private static readonly DateTimeOffset Now = new(2026, 5, 3, 12, 0, 0, TimeSpan.Zero);

    private static readonly SiteFacts Healthy = new()
    {
        Address = new Uri("https://news.example.org"),
        Now = Now,
        ToolVersion = "1.4.0",
        Gateway = new ServiceState { Name = "the site" },
        CertificateEnds = Now.AddDays(60),
        BackupFolder = "/backup",
        LastBackup = Now.AddHours(-3),
        Status = new SiteState
        {
            Version = "1.4.0",
            Time = Now.AddSeconds(2),
            Address = "https://news.example.org",
            Services =
            [
                new ServiceState { Name = "storage" },
                new ServiceState { Name = "search", ClockDifference = -1 },
            ],
            Waiting = 3,
            OldestWaiting = Now.AddSeconds(-4),
            Unannounced = 0,
            FailedMessages = 0,
            Sources = 12,
        },
    };

    [Theory]
    [InlineData(2_000_000_000, "enough for about 5 days at 2 GB a day", 1)]
    [InlineData(100_000_000, "enough for about 100 days at 100 MB a day", 0)]
    [InlineData(-1, "and not shrinking", 0)]
    public void The_disk_is_described_and_is_a_trouble_in_its_last_week(long growth, string trend, int troubles)
    {
        var parts = new Dictionary<string, long> { ["storage.db"] = 500_000_000, ["media"] = 40_000_000_000 };
        var process = new ServiceState { Disk = new(10_000_000_000, 80_000_000_000, parts, growth) };
        var facts = Healthy with { Status = Healthy.Status! with { Processes = [process, process] } };

        Assert.Equal(
            $"Disk: 10 GB of 80 GB free, {trend}. Used by: media 40 GB, storage.db 500 MB, everything else 29.5 GB.",
            Assert.Single(DiskReport.Describe(facts))
        );
        Assert.Equal(troubles, TroubleFinder.FindTroubles(facts).Count);
    }

    public static TheoryData<string, string, string> Troubles =>
        new()
        {
            {
                "nothing answers",
                "Nothing answers at https://news.example.org/ (Connection refused).",
                "Start the site"
            },
            {
                "a setting is out of range",
                "The site could not start: Gateway__RenderConcurrency must be from 1 to 1000.",
                "Correct that"
            },
            { "another program has the port", "Another program answers at https://news.example.org/.", "free port" },
            { "the key is wrong", "The site does not accept the API key", "--key KEY" },
            { "the API is away", "The API does not answer", "ingestion" },
            {
                "the API has no database",
                "The API cannot tell the state of the site: the database does not answer.",
                "ingestion"
            },
            {
                "the gateway has another token",
                "The gateway has another service token than ingestion.",
                "the same Services__Token"
            },
            {
                "a service has another token",
                "The service storage has another service token than ingestion.",
                "the same Services__Token"
            },
            { "the certificate has ended", "The certificate of news.example.org ended on 2026-05-02.", "Renew it" },
            { "the certificate ends soon", "The certificate of news.example.org ends on 2026-05-10.", "Renew it now" },
            {
                "the certificate has another name",
                "Browsers reject the certificate of news.example.org",
                "for this name"
            },
            { "a service is away", "The service search does not answer.", "Services__search" },
            { "the broker is away", "storage has no working connection to the message broker.", "Start RabbitMQ" },
            { "the database is away", "storage cannot use its database: it does not answer.", "Start MongoDB" },
            { "the index is behind", "The search index is not complete: 500 articles so far.", "Wait until" },
            { "the pages are behind", "The pages are not complete: 500 articles so far.", "Wait until" },
            { "the disk is nearly full", "The disk is nearly full (the site).", "Make room" },
            { "a queue grows", "5400 messages wait in the queue store-article (storage).", "another process" },
            { "a service's clock is wrong", "The clock of storage differs by 95 s from that of ingestion.", "chrony" },
            { "the site's clock is wrong", "The clock of the site differs by 600 s from this machine's.", "chrony" },
            {
                "the versions differ",
                "The site runs version 1.3.0, this command line is version 1.4.0.",
                "same release"
            },
            {
                "two versions run beside each other",
                "storage runs version 1.3.0, ingestion runs version 1.4.0.",
                "Finish the upgrade"
            },
            {
                "the address is the default",
                "Links and feeds name http://localhost:8080",
                "Set Site__Address to https://news"
            },
            { "the address has no encryption", "The public URL http://news.example.org has no encryption.", "https" },
            { "the broker has a default password", "The password of the message broker is a default", "openssl rand" },
            { "the database has no password", "MongoDB is used without a password.", "Create a user" },
            { "articles do not arrive", "40 accepted articles did not reach the service storage yet", "failed list" },
            { "articles are not announced", "7 stored articles could not be announced", "message broker" },
            { "messages have failed", "2 messages could not be handled.", "failed retry --all" },
            { "a feed fails", "1 source failed at the last poll: The Courier.", "/ops/sources" },
            { "sources are paused", "4 sources failed too often, so polling is paused: A, B, C and others.", "resume" },
            { "a hub is away", "1 source gets no deliveries from its hub: The Courier.", "/ops/sources" },
            { "a mirror is away", "1 mirror cannot be reached: https://mirror.example.", "DNS" },
            { "there is no backup", "There is no backup in /backup.", "broadsheet backup /backup" },
            {
                "others can read the key",
                "Other users of this machine can read the API key in data/api-key.",
                "chmod 600 data/api-key"
            },
            { "the backup is old", "The last backup is from 2026-05-01 12:00 UTC.", "daily backup" },
        };

    [Fact]
    public void A_healthy_site_has_no_trouble() => Assert.Empty(TroubleFinder.FindTroubles(Healthy));

    [Theory, MemberData(nameof(Troubles))]
    public void Each_trouble_is_told_in_one_sentence_with_a_remedy(string planted, string problem, string remedy)
    {
        var trouble = Assert.Single(TroubleFinder.FindTroubles(Plant(planted)));
        Assert.StartsWith(problem, trouble.Problem);
        Assert.Contains(remedy, trouble.Remedy);
        Assert.EndsWith(".", trouble.Problem);
    }

    [Fact]
    public void A_cause_that_all_processes_report_is_one_problem_with_its_consequences()
    {
        var cutOff = new ServiceState { Warnings = new Dictionary<string, string> { ["bus"] = "Not connected." } };
        var facts = With(status =>
            status with
            {
                BusConnected = false,
                Services = [cutOff with { Name = "storage" }, cutOff with { Name = "search" }],
                Processes = [cutOff with { Name = "ingestion", Process = "one/1" }],
                Unannounced = 7,
                OldestWaiting = Now.AddMinutes(-5),
            }
        );
        var trouble = Assert.Single(TroubleFinder.FindTroubles(facts));
        Assert.Equal("storage has no working connection to the message broker.", trouble.Problem);
        Assert.EndsWith("Also affected: search, ingestion.", trouble.Remedy);
    }

    [Fact]
    public void A_process_that_stopped_reporting_is_named()
    {
        var silent = new ServiceState
        {
            Name = "gateway",
            Process = "two/2",
            Status = "silent",
        };
        var trouble = Assert.Single(TroubleFinder.FindTroubles(With(status => status with { Processes = [silent] })));
        Assert.Equal("The process gateway (two/2) has stopped reporting.", trouble.Problem);
    }

    private static SiteFacts Plant(string trouble) =>
        trouble switch
        {
            "nothing answers" => Healthy with { ConnectionError = "Connection refused", Gateway = null, Status = null },
            "a setting is out of range" => Healthy with
            {
                ConnectionError = "Connection refused",
                StartFailure = "Gateway__RenderConcurrency must be from 1 to 1000.\n",
                Gateway = null,
                Status = null,
            },
            "another program has the port" => Healthy with { AnsweredByOther = true, Gateway = null, Status = null },
            "the key is wrong" => Healthy with { KeyRefused = true, Status = null },
            "the API is away" => Healthy with { Status = null },
            "the API has no database" => Healthy with
            {
                ApiProblem = "The database does not answer. Try again soon.",
                Status = null,
            },
            "the gateway has another token" => Healthy with { TokenRefused = true, Status = null },
            "a service has another token" => WithService(new ServiceState { Name = "storage", Status = "refused" }),
            "the certificate has ended" => Healthy with { CertificateEnds = Now.AddDays(-1) },
            "the certificate ends soon" => Healthy with { CertificateEnds = Now.AddDays(7) },
            "the certificate has another name" => Healthy with { CertificateError = "RemoteCertificateNameMismatch" },
            "a service is away" => WithService(new ServiceState { Name = "search", Status = "unreachable" }),
            "the broker is away" => WithMissing("bus", "It does not answer. The log has the reason."),
            "the database is away" => WithMissing("store", "it does not answer"),
            "the index is behind" => WithMissing("index", "500 articles so far"),
            "the pages are behind" => WithMissing("read model", "500 articles so far"),
            "a queue grows" => WithService(
                new ServiceState
                {
                    Name = "storage",
                    Status = "degraded",
                    Warnings = new Dictionary<string, string>
                    {
                        ["queue"] = "5400 messages wait in the queue store-article.",
                    },
                }
            ),
            "the disk is nearly full" => Healthy with
            {
                Gateway = new ServiceState
                {
                    Name = "the site",
                    Status = "degraded",
                    Warnings = new Dictionary<string, string> { ["disk"] = "The disk is nearly full." },
                },
            },
            "a service's clock is wrong" => WithService(new ServiceState { Name = "storage", ClockDifference = -95 }),
            "the site's clock is wrong" => With(status => status with { Time = Now.AddMinutes(10) }),
            "the versions differ" => With(status => status with { Version = "1.3.0" }),
            "two versions run beside each other" => WithService(
                new ServiceState { Name = "storage", Version = "1.3.0" }
            ),
            "the address is the default" => With(status => status with { Address = "http://localhost:8080" }),
            "the address has no encryption" => With(status => status with { Address = "http://news.example.org" }),
            "the broker has a default password" => With(status => status with { HasWeakBrokerPassword = true }),
            "the database has no password" => With(status => status with { HasOpenDatabase = true }),
            "articles do not arrive" => With(status =>
                status with
                {
                    Waiting = 40,
                    OldestWaiting = Now.AddMinutes(-5),
                }
            ),
            "articles are not announced" => With(status => status with { Unannounced = 7 }),
            "messages have failed" => With(status => status with { FailedMessages = 2 }),
            "a feed fails" => With(status => status with { FailingSources = ["The Courier"] }),
            "sources are paused" => With(status => status with { PausedSources = ["A", "B", "C", "D"] }),
            "a hub is away" => With(status => status with { SourcesWithoutHub = ["The Courier"] }),
            "a mirror is away" => With(status => status with { UnreachableMirrors = ["https://mirror.example"] }),
            "there is no backup" => Healthy with { LastBackup = null },
            "others can read the key" => Healthy with { OpenKeyFile = "data/api-key" },
            "the backup is old" => Healthy with { LastBackup = Now.AddDays(-2) },
            _ => throw new ArgumentException(trouble),
        };

    private static SiteFacts With(Func<SiteState, SiteState> change) =>
        Healthy with
        {
            Status = change(Healthy.Status!),
        };

    private static SiteFacts WithService(ServiceState service) => With(status => status with { Services = [service] });

    private static SiteFacts WithMissing(string name, string reason) =>
        WithService(
            new ServiceState
            {
                Name = "storage",
                Status = "unhealthy",
                Missing = new Dictionary<string, string> { [name] = reason },
            }
        );
}
