using System.Collections.Concurrent;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Ingestion;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Guarantees;

/// <summary>Under default settings, a channel publishes by itself only if somebody has chosen that.</summary>
public sealed class SilenceTests(SilenceTests.DefaultSite site)
    : IClassFixture<SilenceTests.DefaultSite>,
        IAsyncLifetime
{
    // No list of words has this language.
    private const string Notice = "Vrolm ne tiskabu fenn Dorzdag 9 Kweltober, tolv glim.";

    // These send on what has come by one of the ways, or an order, or the samples.
    private static readonly string[] NoWaysIn =
    [
        "ArticleIntake",
        "ArticleOrdersApi",
        "DirectTakedowns",
        "EmbargoHold",
        "LatePictureSender",
        "ReceiptRecorder",
        "ReviewDesk",
        "SampleLoader",
    ];

    private static readonly Way[] Ways =
    [
        new("the API's JSON", "ArticlesApi", SenderKind.Key, true, item => item.PostAsync("/api/articles", item.Json)),
        new("NDJSON", "ArticleLinesApi ArticleLineBatch", SenderKind.Key, true, item =>
            item.PostAsync("/api/articles", item.Json, "application/x-ndjson")
        ),
        new("a saved page", "DocumentsApi", SenderKind.Key, true, item =>
            item.PostDocumentAsync(item.Page, "text/html")
        ),
        new("saved text", "DocumentsApi", SenderKind.Key, true, item =>
            item.PostDocumentAsync(item.Text, "text/plain")
        ),
        new("NITF", "DocumentsApi", SenderKind.Key, false, item => item.PostDocumentAsync(item.Nitf, "text/xml")),
        new("ninjs", "DocumentsApi", SenderKind.Key, false, item =>
            item.PostDocumentAsync(item.Ninjs, "application/json")
        ),
        new("a posted feed", "DocumentsApi", SenderKind.Key, false, item =>
            item.PostDocumentAsync(item.Rss, "text/xml")
        ),
        new("an e-mail", "DocumentsApi", SenderKind.Key, false, item =>
            item.PostDocumentAsync(item.Mail, "text/plain")
        ),
        new("a polled feed", "FeedIngestor", SenderKind.Source, false, item => item.AddSourceAsync()),
        new("a feed from OPML", "FeedIngestor", SenderKind.Source, false, item => item.ImportOpmlAsync()),
        new("dropped JSON", "DropFolderWatcher", SenderKind.DropFolder, false, item =>
            item.DropAsync("json", item.Json)
        ),
        new("a dropped page", "DropFolderWatcher", SenderKind.DropFolder, false, item =>
            item.DropAsync("html", item.Page)
        ),
        new("dropped NITF", "DropFolderWatcher", SenderKind.DropFolder, false, item =>
            item.DropAsync("xml", item.Nitf)
        ),
        new("a dropped e-mail", "DropFolderWatcher", SenderKind.DropFolder, false, item =>
            item.DropAsync("eml", item.Mail)
        ),
        new("an archive", "PostImporter", SenderKind.Key, true, item =>
            item.PostDocumentAsync(item.Ghost, "application/json")
        ),
    ];

    private readonly ConcurrentDictionary<string, string> feeds = [];
    private LocalWebServer server = null!;

    public async ValueTask InitializeAsync() =>
        server = await LocalWebServer.StartAsync(context => context.Response.WriteAsync(feeds[context.Request.Path]));

    public ValueTask DisposeAsync() => server.DisposeAsync();

    [Fact]
    [Trait("level", "quick")]
    public void Every_kind_of_sender_and_every_type_that_can_accept_an_article_is_among_the_ways()
    {
        const BindingFlags All = (BindingFlags)~0;
        var accepting =
            from type in typeof(IngestionService).Assembly.GetTypes()
            where !type.IsNested
            from method in type.GetMethods(All).Concat<MethodBase>(type.GetConstructors(All))
            where method.GetParameters().Any(parameter => parameter.ParameterType.Name is "ArticleIntake" or "Outbox")
            select type.Name;

        Assert.Empty(accepting.Except(NoWaysIn).Except(Ways.SelectMany(way => way.Types.Split(' '))));
        Assert.Empty(Enum.GetValues<SenderKind>().Except(Ways.Select(way => way.Sender)));
    }

    [Fact]
    [Trait("level", "quick")]
    [Trait("guards", "embargo")]
    public async Task A_notice_in_an_unknown_language_is_public_only_where_sending_is_the_decision()
    {
        var faults = new List<string>();
        foreach (var way in Ways)
        {
            var item = CreateItem();
            var told = await way.SendAsync(item);
            await site.SettleAsync();

            if (await IsPublicAsync(item) != way.IsPublic)
                faults.Add($"{way.Name}: public should be {way.IsPublic}. {told}");
            if (!way.IsPublic && !(told.Contains("waits for review") && told.Contains("wire inbox")))
                faults.Add($"{way.Name}: the sender is not told why it waits. {told}");
        }
        Assert.Empty(faults);
    }

    [Fact]
    public async Task One_choice_for_many_sources_releases_their_items_but_no_doubtful_one_and_no_other_source_s()
    {
        using var owner = await NewsroomClient.CreateAsync(site, "administrator");
        Item[] items =
        [
            CreateItem(),
            CreateItem(),
            CreateItem("<pubDate>Thu, 17 May 2091 09:00:00 GMT</pubDate>"),
            CreateItem(),
        ];
        foreach (var item in items)
            await item.AddSourceAsync();
        Assert.Contains(items[0].Word, await owner.GetPageAsync("/newsroom/overview"));

        var ticked = items[..3].Select(item => ("source", item.SourceId));
        using var chosen = await owner.PostFormAsync(
            "/newsroom/sources/policy",
            [.. ticked, ("policy", "explicit-only")]
        );
        await site.SettleAsync();

        Assert.Contains("count=2", chosen.Headers.Location!.OriginalString);
        bool[] arePublic = await Task.WhenAll(items.Select(IsPublicAsync));
        Assert.Equal([true, true, false, false], arePublic);
        var status = await site.Operator.GetStringAsync("/api/status");
        Assert.DoesNotContain(items[0].Word, status);
        Assert.Contains(items[3].Word, status);
    }

    [Theory]
    [InlineData("review-doubtful", true)]
    [InlineData("review-all", false)]
    public async Task A_source_s_first_policy_decides_on_the_items_that_have_waited(string policy, bool isPublic)
    {
        var item = CreateItem();
        await item.AddSourceAsync();
        var read = JsonNode.Parse(await site.Operator.GetStringAsync("/api/sources/" + item.SourceId))!;
        read["policy"] = policy;

        var changed = await new TestStory(site).SendAsync("PUT /api/sources/" + item.SourceId, read);
        await site.SettleAsync();

        Assert.Equal((200, policy), (changed.Status, changed["policy"]));
        Assert.Equal(isPublic, await IsPublicAsync(item));
    }

    private Item CreateItem(string element = "")
    {
        var item = new Item(site, $"http://127.0.0.1:{server.Port}", element);
        feeds["/" + item.Word] = item.Rss;
        return item;
    }

    private async Task<bool> IsPublicAsync(Item item) =>
        (int)(await site.SearchAsync("correct=no&q=" + item.Word))["total"]! > 0;

    /// <summary>A site without the drop policy of the other tests.</summary>
    public sealed class DefaultSite : OneProcessSite
    {
        public DefaultSite() => Settings["Ingestion__DropPolicy"] = "";
    }

    // Sending returns what the sender is told.
    private sealed record Way(
        string Name,
        string Types,
        SenderKind Sender,
        bool IsPublic,
        Func<Item, Task<string>> SendAsync
    );

    private sealed class Item(OneProcessSite site, string server, string element)
    {
        private readonly TestStory story = new(site);

        public string Word => story.Marker;

        public string SourceId { get; private set; } = "";

        public string Json => story.Create(new { body = Body }).ToJsonString();

        public string Page =>
            $"<html><head><title>{Title}</title></head><body><article><h1>{Title}</h1>{Body}</article></body></html>";

        public string Text => $"{Title}\n\n{Notice}\n\n{Prose}\n";

        public string Nitf =>
            $"<nitf><body><body.head><hedline><hl1>{Title}</hl1></hedline></body.head>"
            + $"<body.content>{Body}</body.content></body></nitf>";

        public string Ninjs =>
            JsonSerializer.Serialize(
                new
                {
                    uri = Word,
                    type = "text",
                    headline = Title,
                    body_html = Body,
                }
            );

        public string Rss =>
            $"""
                <rss version="2.0"><channel><title>Quay</title><item><guid>{Word}</guid><title>{Title}</title>{element}
                <description><![CDATA[{Body}]]></description></item></channel></rss>
                """;

        public string Mail =>
            $"From: press@quay.example\r\nTo: desk@paper.example\r\nSubject: {Title}\r\n"
            + $"Message-ID: <{Word}@quay.example>\r\n"
            + $"MIME-Version: 1.0\r\nContent-Type: text/html; charset=utf-8\r\n\r\n{Body}\r\n";

        public string Ghost =>
            $$$"""
                {"db":[{"meta":{"version":"5.0.0","exported_on":1600000000000},"data":{"posts":[{"id":"{{{Word}}}",
                "uuid":"{{{Word}}}","title":"{{{Title}}}","slug":"{{{Word}}}","html":"{{{Body}}}","type":"post",
                "status":"published","visibility":"public","published_at":"2020-01-01T10:00:00.000Z"}]}}]}
                """;

        private string Title => "The quay opens for " + Word;

        private string Prose =>
            string.Join(' ', Enumerable.Range(0, 12).Select(day => $"The ferry {Word[..9]} sailed on day {day}."));

        private string Body => $"<p>{Notice}</p><p>{Prose}</p>";

        public async Task<string> PostAsync(string path, string content, string type = "application/json") =>
            (await story.SendAsync("POST " + path, content, type: type)).Text;

        public Task<string> PostDocumentAsync(string content, string type) =>
            PostAsync("/api/documents", content, type);

        public async Task<string> AddSourceAsync()
        {
            await story.SendAsync("POST /api/sources", new { name = Word, address = $"{server}/{Word}" });
            return await ReadSourceAsync();
        }

        public async Task<string> ImportOpmlAsync()
        {
            var opml = $"""<opml><body><outline text="{Word}" xmlUrl="{server}/{Word}"/></body></opml>""";
            await PostAsync("/api/sources.opml", opml, "text/x-opml");
            return await ReadSourceAsync();
        }

        public async Task<string> DropAsync(string extension, string content)
        {
            var folder = Directory.CreateDirectory(Path.Combine(site.Data, "drop")).FullName;
            var name = $"{Word}.{extension}";
            var unfinished = Path.Combine(folder, "." + name);
            await File.WriteAllTextAsync(unfinished, content);
            File.SetLastWriteTimeUtc(unfinished, DateTime.UnixEpoch.AddYears(50));
            File.Move(unfinished, Path.Combine(folder, name));
            await site.SettleAsync();
            return await File.ReadAllTextAsync(Path.Combine(folder, "done", name + ".reason.txt"));
        }

        private async Task<string> ReadSourceAsync()
        {
            await site.SettleAsync();
            var all = JsonNode.Parse(await site.Operator.GetStringAsync("/api/sources"))!.AsArray();
            var source = all.Single(one => (string?)one!["name"] == Word)!;
            SourceId = (string)source["id"]!;
            return source["notices"]!.ToJsonString();
        }
    }
}
