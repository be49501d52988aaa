using System.IO.Pipelines;
using System.Text;
using Broadsheet.Content.Articles;
using Broadsheet.Contracts;
using Broadsheet.Fetching;
using Broadsheet.Formats;
using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Archives;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Feeds;
using Broadsheet.Formats.Pages;
using Broadsheet.Formats.SavedText;
using Broadsheet.Formats.Text;
using Broadsheet.Hosting.Backup;
using Broadsheet.Ingestion.Intake.Api;
using Broadsheet.Ingestion.Intake.Articles;
using Broadsheet.Ingestion.Policy;
using Broadsheet.Ingestion.Sources.Admin;
using Broadsheet.Ingestion.Sources.WebSub;
using Broadsheet.Site;
using Broadsheet.Text.Json;

namespace Broadsheet.Tests.Unit.Intake.ProcessingTime;

/// <summary>A way in which text from outside is received, with its size limit.</summary>
/// <param name="Name">Its name in a list of failures.</param>
/// <param name="MaxBytes">Most bytes that are read by it.</param>
/// <param name="Process">Reads the bytes as the product does, up to the finished articles.</param>
internal sealed record EntryPoint(string Name, int MaxBytes, Action<byte[]> Process)
{
    private const int FetchLimit = 15 * 1024 * 1024;
    private const int ListLimit = 5_000_000;

    // A request with more is answered at that line.
    private const int MaxLines = 10_000;

    private static readonly Uri Address = new("https://paper.example/feed");
    private static readonly DateTimeOffset Now = new(2026, 5, 3, 12, 0, 0, TimeSpan.Zero);
    private static readonly SiteOptions Site = new() { Name = "Paper" };

    /// <summary><c>POST /api/articles</c> with one article.</summary>
    public static readonly EntryPoint Article = new("article", ArticleFile.MaxBytes, ProcessArticle);

    /// <summary><c>POST /api/articles</c> with one article a line.</summary>
    public static readonly EntryPoint Lines = new("lines", ArticleFile.MaxBytes, ProcessLines);

    /// <summary><c>POST /api/documents</c> with a wire's document in JSON.</summary>
    public static readonly EntryPoint JsonDocument = new("JSON document", ArticleFile.MaxBytes, content =>
        NormalizeDrafts(DocumentReader.Read(content, "application/json"))
    );

    /// <summary><c>POST /api/documents</c> with a wire's document in XML.</summary>
    public static readonly EntryPoint XmlDocument = new("XML document", ArticleFile.MaxBytes, content =>
        NormalizeDrafts(DocumentReader.Read(content, "application/xml"))
    );

    /// <summary><c>POST /api/documents</c> with a saved web page.</summary>
    public static readonly EntryPoint HtmlDocument = new("HTML document", ArticleFile.MaxBytes, content =>
        NormalizeDrafts(DocumentReader.Read(content, "text/html", new Uri(Address, "/news/1"), Now))
    );

    /// <summary><c>POST /api/documents</c> with a page saved as text.</summary>
    public static readonly EntryPoint TextDocument = new("text document", SavedTextReader.MaxLength, content =>
        NormalizeDrafts(DocumentReader.Read(content, "text/plain"))
    );

    /// <summary>A feed that is polled.</summary>
    public static readonly EntryPoint Feed = new("feed", FetchLimit, ProcessFeed);

    /// <summary>A page that is fetched for a feed's item (<c>fullContent</c>).</summary>
    public static readonly EntryPoint Page = new("fetched page", FetchLimit, content =>
        NormalizeDrafts(HtmlPageReader.Read(content, null, new Uri(Address, "/news/1"), Now), forgiving: true)
    );

    /// <summary>A page that is looked through for feeds.</summary>
    public static readonly EntryPoint PageWithFeeds = new("page that may name feeds", FetchLimit, content =>
        Discovery.FindLinkedFeeds(new FetchResponse(false, content, "text/html", null, null, Address))
    );

    /// <summary>The header <c>Link</c> of a feed's answer.</summary>
    public static readonly EntryPoint LinkHeader = new("Link header", Fetcher.MaxHeadersKiB * 1024, content =>
        HubLinks.Find([Encoding.Latin1.GetString(content)], new ParsedFeed(), Address)
    );

    /// <summary>The header <c>Content-Type</c> of a feed's or page's answer.</summary>
    public static readonly EntryPoint ContentType = new(
        "Content-Type header",
        Fetcher.MaxHeadersKiB * 1024,
        ProcessContentType
    );

    /// <summary>A list of feeds that an operator sends.</summary>
    public static readonly EntryPoint FeedList = new("list of feeds", ListLimit, content => Opml.Read(content));

    /// <summary>A file in the drop folder.</summary>
    /// <param name="name">Its name, whose ending says what it holds.</param>
    public static EntryPoint DropFolderFile(string name) => new($"file {name}", ArticleFile.MaxBytes, content =>
        {
            if (ArticleFile.ReadDocument(name, content) is { Ok: true, Value.Items: var drafts })
                foreach (var draft in drafts)
                    NormalizeDrafts(draft, forgiving: false);
        });

    private static void ProcessArticle(byte[] content)
    {
        if (JsonInput.Parse<ArticleRequest>(content) is { Ok: true, Value: var article })
            NormalizeDrafts(article.ToDraft(), forgiving: false);
    }

    private static void ProcessLines(byte[] content)
    {
        var lines = ArticleLinesApi
            .ReadLinesAsync(PipeReader.Create(new MemoryStream(content)), CancellationToken.None)
            .GetAsyncEnumerator(CancellationToken.None);
        // Everything is in memory, so that no step waits and all work happens on this thread.
        for (var number = 0; number < MaxLines && lines.MoveNextAsync().AsTask().GetAwaiter().GetResult(); number++)
            if (lines.Current is { Length: > 0 } line)
                ProcessArticle(line);
    }

    private static void ProcessFeed(byte[] content)
    {
        if (AgencyDocument.ReadFeedOrAgency(content, "application/xml", Address) is not { Ok: true, Value: var feed })
            return;
        HubLinks.Find([], feed, Address);
        foreach (var draft in feed.Items)
            NormalizeDrafts(draft, forgiving: true);
    }

    private static void ProcessContentType(byte[] content)
    {
        var type = Encoding.Latin1.GetString(content);
        DocumentDecoder.Decode("<rss/>"u8, type);
        PageDecoder.Decode("<p>\xFF"u8, type);
    }

    private static void NormalizeDrafts(Result<AgencyDocument> wire)
    {
        if (wire.Ok)
            foreach (var draft in wire.Value.Items)
                NormalizeDrafts(draft, forgiving: false);
    }

    private static void NormalizeDrafts(Result<ArticleDraft> draft, bool forgiving = false)
    {
        if (draft.Ok)
            NormalizeDrafts(draft.Value, forgiving);
    }

    private static void NormalizeDrafts(ArticleDraft draft, bool forgiving)
    {
        var defaults = new SourceDefaults
        {
            Key = "api",
            Name = Site.Name,
            Address = forgiving ? Address : null,
            Forgiving = forgiving,
        };
        var decision = PublicationPolicy.Decide(
            draft,
            new("review-doubtful", "reuters"),
            PublicationZone.Current?.Id,
            Now
        );
        if (ArticleNormalizer.ToArticle(decision.Draft, defaults, Now) is { Ok: true, Value: var article })
            Fingerprint.Compute(article, ArticleNormalizer.HasAssumedTimes(draft, Now));
    }
}
