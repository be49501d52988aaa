using System.Text.Json;
using System.Text.Json.Nodes;
using System.Xml;
using System.Xml.Schema;
using Broadsheet.Content.Articles;
using Broadsheet.Contracts;
using Broadsheet.Formats;
using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Archives;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Feeds;
using Broadsheet.Rendering.Syndication;
using Broadsheet.Rendering.Syndication.Tv;
using Broadsheet.Tests.Unit.Rules;
using Json.Schema;
using Xunit;

namespace Broadsheet.Tests.Unit.Rendering.Syndication;

/// <summary>
/// Articles in ninjs and NewsML-G2 match IPTC's schemas, and our own reader makes the same articles of them.
/// </summary>
public sealed class NewsSystemFormatTests
{
    private const int Generated = 180;
    private static readonly DateTimeOffset Now = new(2027, 1, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly SourceDefaults Defaults = new() { Key = "api", Name = "Another site" };

    // The samples that come with the product, and generated articles with every combination of members.
    private static readonly Lazy<IReadOnlyList<Article>> Articles = new(() =>
        [
            .. Directory
                .EnumerateFiles(Path.Combine(ProjectReferenceTests.RepositoryRoot, "deploy/samples"), "*.json")
                .Order(StringComparer.Ordinal)
                .Select(file =>
                    JsonSerializer.Deserialize<ArticleRequest>(File.ReadAllText(file), JsonDefaults.Options)!
                )
                .Select(sample => sample.ToDraft())
                // The samples name files instead of addresses.
                .Select(draft =>
                    draft with
                    {
                        Pictures =
                        [
                            .. draft.Pictures.Select(picture =>
                                picture with
                                {
                                    Address = "https://pictures.example/" + picture.MediaId,
                                    MediaId = null,
                                }
                            ),
                        ],
                    }
                )
                .Concat(Enumerable.Range(0, Generated).Select(CreateDraft))
                .Select((draft, number) => ToArticle(draft) with { Version = number + 1, Path = $"/news/{number}" }),
        ]
    );

    [Fact]
    public async Task Ninjs_items_match_the_schema_of_IPTC()
    {
        var schema = JsonSchema.FromText(
            await File.ReadAllTextAsync(
                Path.Combine(AppContext.BaseDirectory, "Rendering/Syndication/Schemas/ninjs-3.0.json"),
                TestContext.Current.CancellationToken
            )
        );
        // The schema refers to it for the shapes of places, which we do not send.
        SchemaRegistry.Global.Register(
            new Uri("https://geojson.org/schema/GeoJSON.json"),
            JsonSchema.FromText("""{"$id":"https://geojson.org/schema/GeoJSON.json"}""")
        );
        var options = new EvaluationOptions { OutputFormat = OutputFormat.List, RequireFormatValidation = true };
        foreach (var article in Articles.Value.Concat(SyndicationSamples.All))
        {
            var result = schema.Evaluate(JsonNode.Parse(WriteNinjs(article)), options);
            var errors = result
                .Details.Where(detail => detail.HasErrors)
                .Select(detail => $"{detail.InstanceLocation} {string.Join(", ", detail.Errors!.Values)}");
            Assert.True(result.IsValid, $"{article.Headline}: {string.Join("; ", errors)}");
        }
        var unknownMember = JsonNode.Parse("""{"uri":"https://a.example/","headline":"x"}""");
        Assert.False(schema.Evaluate(unknownMember, options).IsValid);
    }

    [Fact]
    public void Our_reader_makes_the_same_articles_of_ninjs()
    {
        Assert.True(Articles.Value.Count >= 200, $"There are only {Articles.Value.Count} articles.");
        foreach (var article in Articles.Value)
            AssertEquivalent(article, ReadSingle(WriteNinjs(article)));
    }

    [Fact]
    public void Our_reader_makes_the_same_articles_of_a_ninjs_list()
    {
        var articles = Articles.Value.Take(30).ToList();
        var read = DocumentReader.Read(
            FeedFormat.Ninjs.Write(SyndicationSamples.CreateFeed(articles)),
            "application/json"
        );
        Assert.Empty(read.Value!.Dropped);
        foreach (var (article, draft) in articles.Zip(read.Value.Items))
            AssertEquivalent(article, ToArticle(draft));
    }

    [Fact]
    public void Our_reader_makes_the_same_texts_of_NewsML_G2()
    {
        foreach (var article in Articles.Value)
        {
            var read = ReadSingle(FeedFormat.NewsMl.Write(SyndicationSamples.CreateFeed(article)));
            Assert.Equal(
                (article.Headline, article.Standfirst, article.Body, article.Language),
                (read.Headline, read.Standfirst, read.Body, read.Language)
            );
            Assert.Equal(
                (article.Dateline, article.Urgency, article.FirstPublished, article.Updated),
                (read.Dateline, read.Urgency, read.FirstPublished, read.Updated)
            );
            Assert.Equal((article.Source.Name, article.Source.Rights), (read.Source.Name, read.Source.Rights));
            Assert.Equal(article.Topics, read.Topics);
            Assert.Equal(article.Bylines, read.Bylines);
            Assert.Equal(
                article.Pictures.Select(picture => (picture.Address, picture.Caption, picture.Credit)),
                read.Pictures.Select(picture => (picture.Address, picture.Caption, picture.Credit))
            );
            Assert.Equal(
                article.Videos.Select(video => (video.Address, video.Title, video.Caption, video.Poster)),
                read.Videos.Select(video => (video.Address, video.Title, video.Caption, video.Poster))
            );
        }
    }

    [Fact]
    public void NewsML_G2_matches_the_schema_of_IPTC()
    {
        var folder = Environment.GetEnvironmentVariable("BROADSHEET_CORPORA") is { Length: > 0 } corpora
            ? Path.Combine(corpora, "wire/apa-newsml-g2/t/xsds")
            : null;
        Assert.SkipUnless(Directory.Exists(folder), "BROADSHEET_CORPORA names no folder with IPTC's schemas.");
        var schemas = new XmlSchemaSet { XmlResolver = null };
        foreach (var file in new[] { "xml.xsd", "NewsML-G2_2_28-spec-All-Power.xsd" })
            using (
                var reader = XmlReader.Create(
                    Path.Combine(folder!, file),
                    new XmlReaderSettings { DtdProcessing = DtdProcessing.Ignore }
                )
            )
                schemas.Add(null, reader);
        schemas.Compile();
        var problems = new List<string>();
        foreach (var article in Articles.Value.Concat(SyndicationSamples.All))
        {
            var settings = new XmlReaderSettings { ValidationType = ValidationType.Schema, Schemas = schemas };
            settings.ValidationEventHandler += (_, problem) => problems.Add($"{article.Headline}: {problem.Message}");
            using var document = new MemoryStream(FeedFormat.NewsMl.Write(SyndicationSamples.CreateFeed(article)));
            using var reader = XmlReader.Create(document, settings);
            while (reader.Read()) { }
        }
        Assert.Equal([], problems.Take(10));
    }

    [Fact]
    public void Captions_of_a_video_are_in_every_format()
    {
        var article = SyndicationSamples.Full();
        var feed = SyndicationSamples.CreateFeed(article);
        var expected = new[] { 2, 0 }.Select(track =>
            $"https://site.example{article.Path}.0-{track}.vtt in {(track == 2 ? "en-GB" : "fa")}"
        );
        foreach (var format in new[] { FeedFormat.Ninjs, FeedFormat.NewsMl })
        {
            var read = DocumentReader.Read(format.Write(feed), null);
            Assert.True(read.Ok, read.Problem?.Detail);
            Assert.Equal(expected, ReadCaptions(Assert.Single(Assert.Single(read.Value.Items).Videos)));
        }
        var videos = TvVideo.ListPlayable(SyndicationSamples.Scope, article).ToList();
        var address = new Uri("https://site.example/feed");
        foreach (
            var document in new[]
            {
                FeedFormat.Rss.Write(feed),
                FeedFormat.Atom.Write(feed),
                MrssWriter.Write(SyndicationSamples.Scope, [], videos, address.ToString(), null),
            }
        )
        {
            var read = FeedReader.Read(document, null, address);
            Assert.True(read.Ok, read.Problem?.Detail);
            Assert.Equal(expected, ReadCaptions(Assert.Single(Assert.Single(read.Value.Items).Videos)));
        }
        var channel = JsonNode.Parse(RokuChannelWriter.Write(SyndicationSamples.Scope, videos, Now))!;
        Assert.Equal(
            expected,
            channel["shortFormVideos"]![0]!["content"]!["captions"]!
                .AsArray()
                .Select(track => $"{track!["url"]} in {track["language"]}")
        );

        static IEnumerable<string> ReadCaptions(Video video) =>
            video.Captions!.Select(track => $"{track.Address} in {track.Language}");
    }

    [Fact]
    public void A_source_that_allows_only_summaries_sends_no_text()
    {
        var feed = SyndicationSamples.CreateFeed(SyndicationSamples.Full()) with
        {
            Syndication = new SyndicationOptions { SummaryOnly = "the gazette" },
        };
        foreach (var format in new[] { FeedFormat.Ninjs, FeedFormat.NewsMl })
        {
            var text = SyndicationSamples.DecodeUtf8(format.Write(feed));
            Assert.Contains("in the barn", text);
            Assert.DoesNotContain("at dusk. ", text);
        }
    }

    [Theory]
    [InlineData("/news/2026/05/03/rain-0000000000000002.ninjs.json", "/news/2026/05/03/rain-0000000000000002")]
    [InlineData("/news/2026/05/03/rain-0000000000000002.newsml.xml", "/news/2026/05/03/rain-0000000000000002")]
    [InlineData("/news/2026/05/03/rain-0000000000000002.0-1.vtt", "/news/2026/05/03/rain-0000000000000002")]
    [InlineData("/news/2026/05/03/rain-0000000000000002", null)]
    public void A_suffix_chooses_the_format_of_an_article(string path, string? page) =>
        Assert.Equal(page, ArticleFormat.Parse(path)?.Page);

    private static byte[] WriteNinjs(Article article) =>
        ArticleFormat.All[0].Write(SyndicationSamples.CreateFeed(article), article)!;

    private static Article ReadSingle(byte[] document)
    {
        var read = DocumentReader.Read(document, null);
        Assert.True(read.Ok, read.Problem?.Detail);
        return ToArticle(Assert.Single(read.Value.Items));
    }

    private static Article ToArticle(ArticleDraft draft)
    {
        var article = ArticleNormalizer.ToArticle(draft, Defaults, Now);
        Assert.True(article.Ok, article.Problem?.Detail);
        return article.Value;
    }

    // Ids, addresses and the story belong to each site.
    private static void AssertEquivalent(Article expected, Article actual) =>
        Assert.Equivalent(
            expected with
            {
                Id = actual.Id,
                Names = actual.Names,
                Version = actual.Version,
                Path = actual.Path,
                Story = actual.Story,
                Source = expected.Source with
                {
                    Address = actual.Source.Address,
                    AlternateAddresses = actual.Source.AlternateAddresses,
                },
            },
            actual,
            strict: true
        );

    private static ArticleDraft CreateDraft(int number)
    {
        var (language, headline, text, name) = (number % 4) switch
        {
            0 => ("en", "Harbour opens its “new” gate & bridge", "The harbour opened its gate today.", "Mara Velde"),
            1 => ("de", "Stadtrat beschließt Haushalt", "Der Stadtrat hat am Montag beschlossen.", "Jörg Weiß"),
            2 => ("fa", "پل تازه‌ای «گشوده» شد", "پل تازه پس از ده سال گشوده شد.", "نسرین کاوه"),
            _ => ("ja", "新しい橋が開通した", "新しい橋が十年ぶりに開通した。", "山田太郎"),
        };
        return new ArticleDraft
        {
            Guid = $"generated-{number}",
            Language = language,
            Section = Has(0) ? ["News", "Politics"] : ["Culture"],
            Headline = $"{headline} {number}",
            Standfirst = Has(1) ? $"{headline}: {number} < {number + 1}." : null,
            Bylines = Has(2) ? [name, "Jun O’Hara-Sato"] : [],
            Dateline = Has(3) ? "GENEVA" : null,
            Body =
                $"<p>{text}</p><ul><li>{number}</li></ul><p>A <a href=\"https://a.example/?a=1&amp;b=2\">link</a>, "
                + "1 &lt; 2<br>and <em>more</em>.</p>",
            KeyPoints = Has(4) ? ["It opened.", "It is new."] : [],
            Topics = Has(5) ? ["harbours", "bridges & gates"] : [],
            Urgency = Has(6) ? 1 + (number % 9) : null,
            Kind = Has(4) ? (ArticleKind)(number % 3) : null,
            FirstPublished = SyndicationSamples.Noon.AddMinutes(-number),
            Updated = SyndicationSamples.Noon,
            SourceName = "The Gazette",
            Rights = Has(1) ? "© The Gazette" : null,
            Pictures = Has(3)
                ?
                [
                    new Picture
                    {
                        Address = $"https://pictures.example/{number}.jpg",
                        Caption = "The gate at dawn.",
                        Credit = "Northlight",
                        Alt = "A gate",
                        Width = 1600,
                        Height = 1000,
                        Focus = new FocalPoint { X = 0.5, Y = 0.25 },
                    },
                    new Picture { Address = $"https://pictures.example/{number}-2.jpg" },
                ]
                : [],
            Videos = Has(2)
                ?
                [
                    new Video
                    {
                        Address = "https://video.example/gate.mp4",
                        Type = "video/mp4",
                        Title = "The gate moves",
                        Caption = "It takes a minute.",
                        Poster = "https://video.example/gate.jpg",
                        Duration = 61.5,
                        Width = 1920,
                        Height = 1080,
                    },
                ]
                : [],
            Audio = Has(5)
                ?
                [
                    new AudioFile
                    {
                        Address = "https://audio.example/gate.mp3",
                        Type = "audio/mpeg",
                        Title = "The sound of the gate",
                        Duration = 12,
                        Size = 345_678,
                    },
                ]
                : [],
        };

        bool Has(int member) => (number / 4 * 37 >> member) % 2 == 0;
    }
}
