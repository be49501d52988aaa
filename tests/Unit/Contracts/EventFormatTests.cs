using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Tests.Unit.Rules;
using MassTransit;
using MassTransit.Serialization;
using Xunit;

namespace Broadsheet.Tests.Unit.Contracts;

/// <summary>
/// The wire format of each event is approved in <c>Approved/*.json</c>. Events are written exactly like this, and
/// the forms of earlier releases, <c>Earlier/*.json</c>, are still read. To approve a new field, copy the approved file
/// there and then add the field. Fields must not be removed or renamed.
/// </summary>
public sealed class EventFormatTests
{
    // The bus writes and reads messages with these.
    private static readonly JsonSerializerOptions BusJsonOptions = SystemTextJsonMessageSerializer.Options;

    private static readonly DateTimeOffset Noon = new(2026, 5, 3, 12, 0, 0, 125, TimeSpan.Zero);

    private static readonly Article Article = new()
    {
        Id = "abcdefgh23456777",
        Version = 2,
        Language = "en",
        Section = ["News", "Politics"],
        Headline = "Mayor stays after all",
        Standfirst = "She says so “now”.",
        Bylines = [new Byline { Name = "Mara Velde" }],
        Dateline = "OSTER, 3 May",
        Body = "<p>Words &amp; more.</p>",
        Pictures =
        [
            new Picture
            {
                Address = "https://example.org/a.jpg",
                MediaId = "5f3a",
                Caption = "The mayor.",
                Credit = "Northlight",
                Alt = "A woman waves.",
                Width = 1200,
                Height = 800,
                Colour = "#8090a0",
                Focus = new FocalPoint { X = 0.25, Y = 0.5 },
            },
        ],
        Videos =
        [
            new Video
            {
                Address = "https://example.org/a.mp4",
                MediaId = "7c2e",
                Size = 4_000_000,
                Type = "video/mp4",
                Title = "Her words",
                Caption = "She speaks.",
                Poster = "https://example.org/a.png",
                Still = new Picture
                {
                    Address = "https://example.org/a.png",
                    MediaId = "9b1c",
                    Width = 1280,
                    Height = 720,
                    Colour = "#102030",
                },
                Duration = 12.5,
                Captions =
                [
                    new CaptionTrack
                    {
                        Address = "https://example.org/a.vtt",
                        Language = "en",
                        Text = "WEBVTT\n\n00:01.000 --> 00:02.000\nHello.\n",
                    },
                ],
                Width = 1920,
                Height = 1080,
                Credit = "Northlight",
                Playback = new()
                {
                    IsReady = true,
                    Path = "/media/7c2e/web.mp4",
                    Type = "video/mp4",
                    Size = 3_000_000,
                    Duration = 12.5,
                    Width = 1920,
                    Height = 1080,
                    LightPath = "/media/7c2e/light.mp4",
                    LightSize = 400_000,
                },
            },
        ],
        Audio =
        [
            new AudioFile
            {
                Address = "https://example.org/a.mp3",
                MediaId = "8d3f",
                Type = "audio/mpeg",
                Title = "The whole speech",
                Duration = 61.5,
                Size = 1_200_345,
                FoundSize = 1_200_346,
            },
        ],
        Topics = ["mayors"],
        FirstPublished = Noon.AddHours(-2),
        Updated = Noon.AddHours(-1),
        Refiled = Noon,
        Embargo = Noon.AddHours(-3),
        Expires = Noon.AddDays(1),
        Urgency = 3,
        BreakingSince = Noon.AddHours(-1),
        Kind = ArticleKind.Analysis,
        LiveEnded = Noon,
        KeyPoints = ["She stays."],
        MetaTitle = "Title",
        MetaDescription = "Description",
        SharePicture = new Picture { MediaId = new('a', 32), Address = "https://example.org/media/a" },
        CanonicalUrl = "https://example.org/first",
        NoIndex = true,
        UnpublishAt = Noon.AddDays(1),
        TranslationOf = new() { Id = "bcdefghi23456777", Version = 1 },
        RelatedIds = ["cdefghij23456777"],
        Alert = new()
        {
            IsWithheld = false,
            Title = "She stays",
            Text = "Read why.",
            At = Noon,
        },
        Documents = [new() { MediaId = new('b', 32) }],
        TableIds = [2],
        Pin = 1,
        PinnedUntil = Noon.AddHours(5),
        Notes =
        [
            new ArticleNote
            {
                Kind = ArticleNoteKind.Clarification,
                Time = Noon,
                Text = "An earlier version did not say when.",
                ShowChanges = true,
                Changes = "<p>She stays <ins>now</ins>.</p>",
                Language = "en",
                Version = 2,
            },
        ],
        Kill = new KillNotice { Kind = KillKind.Legal, Note = "Removed after a court order." },
        Story = "s7f0",
        AlsoFrom =
        [
            new Source
            {
                Id = "0a1b2c3d4e5f",
                Name = "The Courier",
                Address = "https://example.com/mayor",
            },
        ],
        AlsoAs = ["bcdefgh234567772"],
        Names = ["cdefgh2345677723"],
        Source = new Source
        {
            Id = "api",
            Name = "The Gazette",
            Address = "https://example.org/mayor",
            Rights = "© The Gazette",
            AlternateAddresses = ["https://mirror.example.org"],
        },
        Path = "/news/politics/2026/05/03/mayor-stays-after-all-abcdefgh23456777",
        Edition = "",
        SectionPath = "news/politics",
    };

    private static readonly LivePost Post = new()
    {
        Id = "defgh23456777234",
        ArticleId = Article.Id,
        Revision = 2,
        Headline = "She waves",
        Body = "<p>From the window.</p>",
        Bylines = [new Byline { Name = "Mara Velde" }],
        Pictures = [new Picture { MediaId = "5f3a", Width = 1200 }],
        Published = Noon.AddMinutes(-5),
        Updated = Noon,
        IsPinned = true,
        IsKeyEvent = true,
    };

    private static readonly CopyConflict Conflict = new()
    {
        Kind = CopyConflictKind.OtherText,
        SourceId = "0a1b2c3d4e5f",
        SourceName = "The Courier",
        ArticleId = "bcdefgh234567772",
        Headline = "Mayor goes",
        OtherId = Article.Id,
        OtherHeadline = Article.Headline,
        OtherSource = "The Gazette",
    };

    public static TheoryData<object> Events =>
        [
            new ArticleReceived
            {
                ReceiptId = Guid.Parse("0197a6d0-0000-7000-8000-000000000001"),
                ReceivedAt = Noon,
                Article = Article with { Version = 0, Path = null },
                Rank = new CopyRank
                {
                    Priority = 2,
                    Host = "example.org",
                    OwnNames = ["cdefgh2345677723"],
                },
                Origin = new CopyOrigin
                {
                    By = "Night desk",
                    Note = "The city corrected itself",
                    Sections = "news sport",
                    IsDesk = true,
                    IsUndated = true,
                    Drafted = Noon,
                    Edit = new ReviewEdit
                    {
                        Original = Article with { Slug = "mayor" },
                        Fields = ["slug"],
                        Decided = Noon,
                    },
                },
            },
            new ArticleOrdered
            {
                ReceiptId = Guid.Parse("0197a6d0-0000-7000-8000-000000000002"),
                OrderedAt = Noon,
                ArticleId = Article.Id,
                By = "Night desk",
                Reason = "Letter of 3 May",
                Kill = Article.Kill,
                Pin = new PinOrder { Place = 2, Until = Noon.AddHours(6) },
            },
            new ArticleStored
            {
                ReceiptId = Guid.Parse("0197a6d0-0000-7000-8000-000000000001"),
                ArticleId = Article.Id,
                ReceivedAs = "bcdefgh234567772",
                Version = 2,
                Path = Article.Path!,
                StoredAt = Noon,
                Conflict = Conflict,
            },
            new ArticlePublished
            {
                FirstPublicVersion = 1,
                IsRefiled = true,
                Article = Article,
                StoredAt = Noon,
                Posts = [Post],
            },
            new ArticleWithdrawn { Article = Article with { Status = ArticleStatus.Withdrawn }, StoredAt = Noon },
            new LivePostChanged { Post = Post, StoredAt = Noon },
            new ArticleIndexed
            {
                ArticleId = Article.Id,
                Version = 2,
                IndexedAt = Noon,
            },
            new ArticleVisible
            {
                ArticleId = Article.Id,
                Version = 2,
                VisibleAt = Noon,
            },
            new PagesChanged
            {
                Tags = ["home", "article:abcdefgh23456777", "section:news/politics"],
                Gone = ["article:abcdefgh23456777"],
                Withdrawn = [new WithdrawnVersion { ArticleId = Article.Id, Version = 2 }],
                Changes =
                [
                    new PageChange
                    {
                        ArticleId = Article.Id,
                        Version = 2,
                        Kind = PageChangeKind.Updated,
                        Headline = Article.Headline,
                        Path = Article.Path!,
                        Language = "en",
                        Note = "She stays.",
                        Tags = ["home", "urgent"],
                    },
                ],
                Posts =
                [
                    new PostChange
                    {
                        ArticleId = Article.Id,
                        PostId = Post.Id,
                        Revision = 2,
                        Html = "<article>She waves.</article>",
                    },
                ],
                ChangedAt = Noon,
            },
            new ArticleRemoved
            {
                ArticleId = Article.Id,
                Version = 2,
                Service = "gateway",
                Process = "gateway-1/1",
                RemovedAt = Noon,
            },
            new ProcessReported
            {
                Service = "gateway",
                Process = "gateway-1/1",
                StartedAt = Noon.AddHours(-1),
                ReportedAt = Noon,
                MaxLag = TimeSpan.FromSeconds(5),
                IsStopping = true,
            },
            new MirrorsChanged
            {
                Mirrors =
                [
                    new Mirror
                    {
                        Host = "mirror.example.org",
                        On = true,
                        Reachable = false,
                    },
                ],
                Secret = "0123",
                Revision = 7,
                ChangedAt = Noon,
            },
            new SiteRecordsChanged
            {
                Records =
                [
                    new SiteRecord
                    {
                        Kind = SiteRecordKinds.Topic,
                        Key = "ferry",
                        Version = 2,
                        Stamp = 1_777_809_600_125_000,
                        Json = "{}",
                        ChangedAt = Noon,
                    },
                ],
                ChangedAt = Noon,
            },
            new RecordingUploaded { Id = "7c2e", QueuedAt = Noon },
            new RebuildRequested { Service = "search", RequestedAt = Noon },
            new ProcessStateReported
            {
                Service = "search",
                Process = "search-1/0a1b2c3d",
                Version = "1.4.0",
                Revision = "0a1b2c3d",
                ReportedAt = Noon,
                Missing = new Dictionary<string, string> { ["index"] = "waiting for Storage" },
                Backends = new Dictionary<string, string> { ["media"] = "files" },
                Jobs = [new JobStatus("imports", Noon, 2, "Connection refused") { LagSeconds = 40 }],
                Warnings = new Dictionary<string, string> { ["disk"] = "The disk is nearly full." },
                OutsideServices = [new("stripe", "Stripe rejects the API key.", "Check the key.")],
                Disk = new(600, 1000, new Dictionary<string, long> { ["media"] = 300 }, 20),
                ObsoleteData = ["rendering6.db"],
                Rebuilds =
                [
                    new RebuildProgress(
                        new() { Service = "search", RequestedAt = Noon },
                        200,
                        IsDone: true,
                        "Connection refused"
                    )
                    {
                        Total = 900,
                        ResumedAfter = 100,
                    },
                ],
                IsStopping = true,
            },
            new ActPerformed
            {
                Id = Guid.Parse("019ded00-0000-7000-8000-000000000001"),
                Action = "article.killed",
                SubjectId = "abcdefghijklmnop",
                KeyId = "0123456789ab",
                ActorId = "key:0123456789ab",
                By = "Legal desk",
                PerformedAt = Noon,
            },
            new ArticlesRead
            {
                Gateway = "gateway-1/1",
                Requests = new Dictionary<string, int> { [Article.Id] = 12 },
                CountedAt = Noon,
                Days =
                [
                    new DailyReads
                    {
                        Day = new(2026, 5, 3),
                        Total = 9,
                        Requests = new Dictionary<string, long> { [Article.Id] = 7 },
                        Visits = new(
                            5,
                            2,
                            new Dictionary<string, long> { ["search.example"] = 3 },
                            new Dictionary<string, long> { ["letter"] = 1 }
                        ),
                    },
                ],
            },
            new MessageFailed
            {
                Consumer = "store-article",
                Event = nameof(ArticleIndexed),
                Body = """{"version":2}""",
                Exception = "System.FormatException",
                Reason = "The text has no end.",
                Details = "System.FormatException: The text has no end.\n   at Broadsheet.Storage.Articles",
                Outage = true,
                FailedAt = Noon,
            },
        ];

    [Theory, MemberData(nameof(Events))]
    public void Events_are_written_and_read_in_the_approved_format(object message)
    {
        var approved = File.ReadAllText(GetApprovedPath(message.GetType().Name));
        var written = JsonSerializer.Serialize(message, message.GetType(), BusJsonOptions);
        var differences = ListDifferences(JsonNode.Parse(approved), JsonNode.Parse(written), "$").ToList();
        Assert.True(
            differences is [],
            $"{string.Join('\n', differences)}\nFor a new field, give it a value in this class, copy the file of "
                + $"Approved to Earlier/{message.GetType().Name}.NUMBER.json, and then add the field in Approved."
        );
        var read = JsonSerializer.Deserialize(approved, message.GetType(), BusJsonOptions);
        Assert.Equal(written, JsonSerializer.Serialize(read, message.GetType(), BusJsonOptions));
    }

    [Fact]
    public void Events_of_earlier_releases_are_read_without_loss()
    {
        var files = Directory.GetFiles(
            Path.Combine(ProjectReferenceTests.RepositoryRoot, "tests/Unit/Contracts/Earlier")
        );
        Assert.NotEmpty(files);
        Assert.All(files, file =>
        {
            var name = Path.GetFileName(file).Split('.')[0];
            var type = Events.Select(row => row.Data.GetType()).Single(type => type.Name == name);
            var earlier = JsonNode.Parse(File.ReadAllText(file));
            var read = earlier.Deserialize(type, BusJsonOptions);
            AssertKept(earlier, JsonSerializer.SerializeToNode(read, type, BusJsonOptions));
        });

        static void AssertKept(JsonNode? earlier, JsonNode? now)
        {
            if (earlier is JsonObject fields)
                Assert.All(fields, field => AssertKept(field.Value, now?[field.Key]));
            else if (earlier is JsonArray items)
                Assert.All(items, (item, index) => AssertKept(item, now?[index]));
            else
                Assert.True(JsonNode.DeepEquals(earlier, now), $"{earlier?.GetPath()}: {earlier} became {now}");
        }
    }

    [Fact]
    public void An_event_batch_is_written_and_read_in_the_approved_format()
    {
        var indexed = new ArticleIndexed
        {
            ArticleId = Article.Id,
            Version = 2,
            IndexedAt = Noon,
        };
        var written = JsonSerializer.Serialize(
            new EventBatch<ArticleIndexed> { Events = [indexed, indexed] },
            BusJsonOptions
        );
        var approved = File.ReadAllText(GetApprovedPath(nameof(ArticleIndexed)));
        Assert.True(
            JsonNode.DeepEquals(
                JsonNode.Parse($$"""{ "events": [{{approved}}, {{approved}}] }"""),
                JsonNode.Parse(written)
            ),
            written
        );
        Assert.Equal(
            [indexed, indexed],
            JsonSerializer.Deserialize<EventBatch<ArticleIndexed>>(written, BusJsonOptions)!.Events
        );
        Assert.Equal(
            "urn:message:Broadsheet.Contracts:EventBatch[[Broadsheet.Contracts:ArticleIndexed]]",
            MessageUrn.ForTypeString(typeof(EventBatch<ArticleIndexed>))
        );
    }

    [Fact]
    public void Unknown_members_of_an_event_are_ignored()
    {
        var later = JsonNode.Parse(File.ReadAllText(GetApprovedPath(nameof(ArticleIndexed))))!.AsObject();
        later["addedLater"] = new JsonObject { ["x"] = 1 };
        Assert.Equal(2, later.Deserialize<ArticleIndexed>(BusJsonOptions)!.Version);
    }

    [Fact]
    public void Every_event_has_a_bus_address_and_an_approved_format()
    {
        var events = typeof(ArticleReceived)
            .Assembly.GetTypes()
            .Where(type => type.GetProperties().Any(property => property.Name.EndsWith("At", StringComparison.Ordinal)))
            // Parts of events and responses, with times of their own.
            .Except([
                typeof(Article),
                typeof(ArticleAlert),
                typeof(ListedArticle),
                typeof(SiteRecord),
                typeof(JobStatus),
                typeof(BackupStatus),
                typeof(ProcessStatus),
            ])
            .ToList();
        Assert.Equal(
            Events.Select(row => row.Data.GetType()).OrderBy(type => type.Name),
            events.OrderBy(type => type.Name)
        );
        foreach (var type in events)
            Assert.Equal($"urn:message:Broadsheet.Contracts:{type.Name}", MessageUrn.ForTypeString(type));
    }

    private static string GetApprovedPath(string name) =>
        Path.Combine(ProjectReferenceTests.RepositoryRoot, "tests/Unit/Contracts/Approved", name + ".json");

    private static IEnumerable<string> ListDifferences(JsonNode? approved, JsonNode? written, string path)
    {
        if (approved is not JsonObject before || written is not JsonObject after)
            return JsonNode.DeepEquals(approved, written) ? [] : [$"{path} was {approved} and is {written}"];
        var names = before.Concat(after).Select(field => field.Key).Distinct();
        return names.SelectMany(name =>
            before.ContainsKey(name) == after.ContainsKey(name)
                ? ListDifferences(before[name], after[name], $"{path}.{name}")
                : [$"{path}.{name} is in only one of the approved and the written event"]
        );
    }
}
