using Broadsheet.Clients.Storage;
using Broadsheet.Content.Pictures;
using Broadsheet.Contracts;
using Broadsheet.Fetching;
using Broadsheet.Formats.Archives;
using Broadsheet.Ingestion;
using Broadsheet.Ingestion.Sources;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;
using Broadsheet.Tests.Unit.Rendering;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Pictures;

/// <summary>Every imported picture becomes a master or a line in the log.</summary>
public sealed class PictureImporterTests : IDisposable
{
    private static readonly Source Gazette = new() { Id = "aaaaaaaaaaaa", Name = "The Gazette" };
    private static readonly Source Courier = new() { Id = "cccccccccccc", Name = "The Courier" };

    private readonly string folder = Directory.CreateTempSubdirectory("broadsheet-").FullName;
    private readonly IngestionDatabase file;
    private readonly SqliteSourceStore sources;
    private readonly PictureNetwork network = new();
    private readonly FakeTimeProvider time = new();
    private readonly LogRecorder log = new();
    private readonly PictureImporter importer;
    private readonly PictureAttacher attacher;
    private Func<Task> catalogue = () => Task.CompletedTask;

    public PictureImporterTests()
    {
        var site = Options.Create(new SiteOptions { Address = "https://site.example" });
        file = new IngestionDatabase(Path.Combine(folder, "ingestion.db"));
        sources = new SqliteSourceStore(file.Sqlite);
        importer = CreateImporter(new PictureOptions(), time);
        attacher = new PictureAttacher(
            importer,
            new MediaClient(network, TimeProvider.System),
            new CaptionImporter(new Fetcher(network, new FetchOptions(), time)),
            new AudioSizeFinder(new Fetcher(network, new FetchOptions(), time)),
            site,
            Options.Create(new PictureOptions()),
            time,
            (_, _, _) => catalogue()
        );
    }

    private PictureImporter CreateImporter(PictureOptions pictures, TimeProvider clock)
    {
        var options = Options.Create(pictures);
        return new PictureImporter(
            new Fetcher(network, new FetchOptions(), clock),
            new MediaClient(network, TimeProvider.System),
            new SourceNoteWriter(sources, clock, NullLogger<SourceNoteWriter>.Instance),
            options,
            clock,
            log.CreateLogger<PictureImporter>()
        );
    }

    public void Dispose()
    {
        importer.Dispose();
        file.Dispose();
        Directory.Delete(folder, recursive: true);
    }

    private static Article CreateArticle(params string[] pictures) =>
        ArticleSamples.Plain() with
        {
            Pictures = [.. pictures.Select(address => new Picture { Address = address, Caption = "A caption." })],
        };

    [Fact]
    public async Task Article_pictures_inline_images_and_video_stills_are_imported()
    {
        network.Serve("/a.jpg?x=1&y=2", SamplePictures.Jpeg(800, 600));
        network.Serve("/b.png", SamplePictures.PngWithAlpha());
        var article = CreateArticle("https://source.example/a.jpg?x=1&y=2") with
        {
            Body =
                "<p>x</p><img src=\"https://source.example/b.png\" alt=\"\"><img src=\"https://source.example/gone.png\" alt=\"\"><img src=\"https://source.example/a.jpg?x=1&amp;y=2\" alt=\"\">",
            Videos = [new Video { Address = "https://source.example/v.mp4", Poster = "https://source.example/b.png" }],
        };
        var illustrated = await attacher.AttachPicturesAsync(article, CancellationToken.None);
        Assert.Null(illustrated.PendingPictures);
        Assert.Equal(
            ["https://source.example/a.jpg?x=1&y=2", "https://source.example/b.png"],
            illustrated.Article.Pictures.Select(picture => picture.Address)
        );
        Assert.All(illustrated.Article.Pictures, picture => Assert.True(PictureView.HasOwnCopy(picture)));
        Assert.Equal(
            (800, 600, "A caption."),
            (
                illustrated.Article.Pictures[0].Width,
                illustrated.Article.Pictures[0].Height,
                illustrated.Article.Pictures[0].Caption
            )
        );
        Assert.Equal(illustrated.Article.Pictures[1].MediaId, illustrated.Article.Videos[0].Still!.MediaId);
        Assert.Equal(article.Body, illustrated.Article.Body);
        Assert.Equal(2, network.StoredMedia.Count);
        Assert.Contains(log.Lines, line =>
            line.Contains("https://source.example/gone.png is left out", StringComparison.Ordinal)
            && line.Contains("404", StringComparison.Ordinal)
        );
    }

    [Fact(Timeout = 60_000)]
    public async Task News_waits_a_while_for_the_renditions_of_its_lead_picture_and_an_archive_or_a_wire_does_not()
    {
        network.Serve("/a.jpg", SamplePictures.Jpeg(800, 600));
        var requested = new TaskCompletionSource<string>(TaskCreationOptions.RunContinuationsAsynchronously);
        network.PrepareLead = id =>
        {
            requested.SetResult(id);
            return new TaskCompletionSource().Task;
        };
        var news = CreateArticle("https://source.example/a.jpg") with { FirstPublished = time.GetUtcNow() };
        await attacher.AttachPicturesAsync(news with { FirstPublished = time.GetUtcNow().AddDays(-1) }, default);
        await attacher.AttachPicturesAsync(news with { Source = Gazette }, default);
        Assert.False(requested.Task.IsCompleted);

        var attaching = attacher.AttachPicturesAsync(news, default);
        var lead = await requested.Task;
        Assert.False(attaching.IsCompleted);
        time.Advance(new PictureOptions().Patience);
        Assert.Equal(lead, (await attaching).Article.Pictures[0].MediaId);
        Assert.Null((await attaching).PendingPictures);
    }

    [Fact]
    public async Task Identical_pictures_are_stored_once_and_each_address_is_fetched_once()
    {
        network.Serve("/a.jpg", SamplePictures.Jpeg(400, 300));
        network.Serve("/copy.jpg", SamplePictures.Jpeg(400, 300));
        var all = await Task.WhenAll(
            Enumerable
                .Range(0, 20)
                .Select(number =>
                    importer.ImportAsync(
                        number % 2 == 0 ? "https://source.example/a.jpg" : "https://source.example/copy.jpg",
                        null,
                        Gazette
                    )
                )
        );
        Assert.Single(all.Select(taken => taken.Medium!.Id).Distinct());
        Assert.Single(network.StoredMedia);
        Assert.Equal(2, network.FetchedAddresses.Count);
    }

    [Fact, Trait("duration", "slow")]
    public async Task Uploaded_pictures_may_have_more_pixels_than_fetched_ones()
    {
        network.Serve("/large.jpg", SamplePictures.Jpeg(5_200, 5_000));
        Assert.Contains(
            "at most 25 megapixels",
            (await importer.ImportAsync("https://source.example/large.jpg", null, Gazette)).Reason
        );
        Assert.True((await importer.ImportAsync(SamplePictures.Jpeg(5_200, 5_000), null, CancellationToken.None)).Ok);
    }

    [Fact]
    public async Task Pictures_of_a_source_over_its_decoding_budget_are_left_out_and_noted_once()
    {
        using var strict = CreateImporter(
            new PictureOptions { DecodingPerSource = TimeSpan.FromTicks(1) },
            TimeProvider.System
        );
        foreach (var number in Enumerable.Range(0, 4))
            network.Serve($"/{number}.jpg", SamplePictures.Jpeg(300 + number, 200));
        Assert.NotNull((await strict.ImportAsync("https://source.example/0.jpg", null, Gazette)).Medium);
        Assert.Contains(
            "in this hour",
            (await strict.ImportAsync("https://source.example/1.jpg", null, Gazette)).Reason
        );
        Assert.Contains(
            "in this hour",
            (await strict.ImportAsync("https://source.example/2.jpg", null, Gazette)).Reason
        );
        // A picture that cannot be decoded in this hour is not fetched.
        Assert.Equal(["https://source.example/0.jpg"], network.FetchedAddresses);
        Assert.NotNull((await strict.ImportAsync("https://source.example/1.jpg", null, Courier)).Medium);
        foreach (var number in new[] { 2, 3 })
            Assert.NotNull(
                (
                    await strict.ImportAsync(
                        $"https://source.example/{number}.jpg",
                        null,
                        new Source { Id = "api", Name = "An archive" }
                    )
                ).Medium
            );
        var note = Assert.Single(await sources.ListNotesAsync(null, CancellationToken.None));
        Assert.Equal((Gazette.Id, SourceNoteKind.Pictures), (note.SourceId, note.Kind));
    }

    [Fact, Trait("duration", "slow")]
    public async Task A_single_picture_of_one_source_does_not_wait_for_hundreds_of_another()
    {
        // One at a time, so that pictures are stored in the order of the turns.
        using var single = CreateImporter(
            new PictureOptions
            {
                FetchesAtOnce = 1,
                FetchesAtOncePerHost = 1,
                DecodedAtOnce = 1,
            },
            time
        );
        foreach (var number in Enumerable.Range(0, 200))
            network.Serve($"/{number}.jpg", SamplePictures.Jpeg(20 + number, 20));
        network.Serve("/only.jpg", SamplePictures.Jpeg(400, 300));
        var many = Enumerable
            .Range(0, 200)
            .Select(number => single.ImportAsync($"https://source.example/{number}.jpg", null, Gazette))
            .ToList();
        var only = await single.ImportAsync("https://source.example/only.jpg", null, Courier);
        Assert.NotNull(only.Medium);
        Assert.Contains(many, picture => !picture.IsCompleted);
        await Task.WhenAll(many);
    }

    public static TheoryData<string, byte[], string> MaliciousPictures =>
        new()
        {
            { "/bomb.png", SamplePictures.PngBomb(10_000, 10_000), "10,000 x 10,000 pixels" },
            {
                "/unpacks.png",
                SamplePictures.PngBomb(8_000, 7_999),
                "8,000 x 7,999 pixels; give one of at most 25 megapixels"
            },
            { "/setup.exe.jpg", SamplePictures.Executable, "It is a program" },
            { "/drawing.svg", SamplePictures.Svg, "SVG" },
            { "/broken.jpg", SamplePictures.Jpeg()[..4_000], "cannot be read to its end" },
            { "/huge.jpg", new byte[20 * 1024 * 1024 + 1], "more than 20 MiB" },
        };

    [Theory, MemberData(nameof(MaliciousPictures), DisableDiscoveryEnumeration = true)]
    public async Task A_malicious_picture_is_logged_and_left_out_of_its_article(
        string path,
        byte[] content,
        string reason
    )
    {
        network.Serve(path, content);
        var illustrated = await attacher.AttachPicturesAsync(
            CreateArticle("https://source.example" + path),
            CancellationToken.None
        );
        Assert.Null(Assert.Single(illustrated.Article.Pictures).MediaId);
        Assert.False(illustrated.ShouldRetry);
        Assert.Contains(log.Lines, line =>
            line.Contains($"The picture https://source.example{path} is left out: ", StringComparison.Ordinal)
            && line.Contains(reason, StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task Each_missing_picture_has_a_sentence_with_its_reason()
    {
        network.Serve("/good.jpg", SamplePictures.Jpeg(400, 300));
        network.Serve("/phone.jpg", [0, 0, 0, 24, .. "ftypheic"u8, 0, 0, 0, 0, .. "mif1heic"u8]);
        var article = CreateArticle("https://source.example/good.jpg", "https://source.example/phone.jpg") with
        {
            Body = "<p><img src=\"https://source.example/gone.png\" alt=\"\"></p>",
        };
        Assert.Collection(
            (await attacher.AttachPicturesAsync(article, CancellationToken.None)).Changes,
            change =>
                Assert.StartsWith("The picture https://source.example/phone.jpg was left out. It is HEIC", change),
            change => Assert.Matches(@"^The picture https://source\.example/gone\.png was left out\..*404", change)
        );
    }

    [Fact]
    public async Task Pictures_beyond_the_limit_of_an_article_are_listed_as_missing()
    {
        var addresses = Enumerable.Range(0, 125).Select(number => $"https://source.example/{number}.jpg").ToArray();
        var changes = (await attacher.AttachPicturesAsync(CreateArticle(addresses), CancellationToken.None)).Changes;
        Assert.Contains("/100.jpg was left out. An article may have 100 pictures", changes[100]);
        Assert.StartsWith("5 more pictures were left out.", changes[^1]);
    }

    [Fact]
    public async Task Captions_of_videos_are_fetched_and_missing_ones_left_out()
    {
        network.Serve("/en.srt", "1\n00:00:01,000 --> 00:00:02,000\nHello.\n"u8.ToArray());
        var video = new Video
        {
            Address = "https://source.example/a.mp4",
            Captions =
            [
                new CaptionTrack { Address = "https://source.example/en.srt" },
                new CaptionTrack { Address = "https://source.example/none.vtt" },
            ],
        };
        var article = CreateArticle() with { Videos = [video] };
        Assert.True(PictureAttacher.NeedsPictures(article));
        var attached = await attacher.AttachPicturesAsync(article, CancellationToken.None);
        Assert.Equal(
            ["WEBVTT\n\n00:00:01.000 --> 00:00:02.000\nHello.\n", null],
            attached.Article.Videos[0].Captions!.Select(track => track.Text)
        );
    }

    [Fact(Timeout = 60_000)]
    public async Task A_stalled_picture_server_delays_its_article_by_seconds_and_no_other_pictures()
    {
        network.Serve("/good.jpg", SamplePictures.Jpeg(400, 300));
        var article = CreateArticle(
            "https://stalls.example/a.jpg",
            "https://stalls.example/b.jpg",
            "https://stalls.example/c.jpg",
            "https://source.example/good.jpg"
        );
        var illustrating = this.attacher.AttachPicturesAsync(article, CancellationToken.None);
        await network.Stalled.WaitAsync();
        await network.Stalled.WaitAsync();
        // The article waits for the same task.
        Assert.NotNull((await importer.ImportAsync("https://source.example/good.jpg", null, article.Source)).Medium);
        time.Advance(new PictureOptions().Patience);
        var illustrated = await illustrating;
        Assert.Equal(
            [true, true, true, false],
            illustrated.Article.Pictures.Select(picture => picture.MediaId is null)
        );

        time.Advance(new FetchOptions().TimeLimit);
        await illustrated.PendingPictures!;
        Assert.Equal(
            2,
            log.Lines.Count(line =>
                line.Contains("did not finish its response within 20 seconds", StringComparison.Ordinal)
            )
        );
        // The third picture was not requested.
        Assert.Single(log.Lines, line => line.Contains("left alone for a minute", StringComparison.Ordinal));
    }

    [Fact(Timeout = 60_000)]
    public async Task A_stalled_picture_server_delays_no_other_host_whatever_its_name()
    {
        var first = importer.ImportAsync("https://stalls.example/a.jpg", null, Gazette);
        var second = importer.ImportAsync("https://stalls.example/b.jpg", null, Gazette);
        await network.Stalled.WaitAsync();
        await network.Stalled.WaitAsync();

        for (var number = 0; number < 1_000; number++)
        {
            var imported = await importer.ImportAsync($"https://host-{number}.example/gone.jpg", null, Gazette);
            Assert.Contains("404", imported.Reason);
        }

        network.EndOfStall.SetResult();
        await Task.WhenAll(first, second);
    }

    [Fact(Timeout = 60_000)]
    public async Task A_picture_that_arrives_just_after_the_wait_counts_as_late()
    {
        const string Address = "https://stalls.example/a.jpg";
        network.Serve("/a.jpg", SamplePictures.Jpeg(400, 300));
        var article = CreateArticle(Address);
        catalogue = () =>
        {
            var download = importer.ImportAsync(Address, null, article.Source);
            network.EndOfStall.SetResult();
            return download;
        };

        var attaching = attacher.AttachPicturesAsync(article, CancellationToken.None);
        time.Advance(new PictureOptions().Patience);
        var attached = await attaching;

        Assert.Single(network.StoredMedia);
        Assert.Null(attached.Article.Pictures[0].MediaId);
        Assert.NotNull(attached.PendingPictures);
    }

    [Fact]
    public async Task A_picture_import_is_retried_after_Storage_was_unavailable()
    {
        network.Serve("/a.jpg", SamplePictures.Jpeg(400, 300));
        network.StorageIsAway = true;
        Assert.True(
            (
                await attacher.AttachPicturesAsync(
                    CreateArticle("https://source.example/a.jpg"),
                    CancellationToken.None
                )
            ).ShouldRetry
        );
        network.StorageIsAway = false;
        var illustrated = await attacher.AttachPicturesAsync(
            CreateArticle("https://source.example/a.jpg"),
            CancellationToken.None
        );
        Assert.False(illustrated.ShouldRetry);
        Assert.NotNull(illustrated.Article.Pictures[0].MediaId);
    }

    [Fact]
    public async Task An_uploaded_picture_is_not_fetched_and_an_unknown_media_id_is_dropped()
    {
        var brought = (
            await importer.ImportAsync(
                SamplePictures.Jpeg(400, 300),
                new FocalPoint { X = 0.1, Y = 0.2 },
                CancellationToken.None
            )
        ).Value!;
        var article = CreateArticle() with
        {
            Pictures =
            [
                new Picture { MediaId = brought.Id, Address = "https://source.example/elsewhere.jpg" },
                new Picture { MediaId = new string('0', 32) },
            ],
        };
        var illustrated = await attacher.AttachPicturesAsync(article, CancellationToken.None);
        Assert.Equal(
            (brought.Id, 400),
            Assert.Single(illustrated.Article.Pictures) is var picture ? (picture.MediaId, picture.Width) : default
        );
        Assert.Empty(network.FetchedAddresses);
    }

    [Fact]
    public async Task A_text_can_show_an_uploaded_picture_by_its_address()
    {
        var uploaded = (await importer.ImportAsync(SamplePictures.Jpeg(400, 300), null, CancellationToken.None)).Value!;
        var address = $"https://site.example/media/{uploaded.Id}/320.jpg";
        var illustrated = await attacher.AttachPicturesAsync(
            CreateArticle() with
            {
                Body = $"<img src=\"{address}\" alt=\"\">",
            },
            CancellationToken.None
        );
        var picture = Assert.Single(illustrated.Article.Pictures);
        Assert.Equal((address, uploaded.Id, 400), (picture.Address, picture.MediaId, picture.Width));
        Assert.Empty(network.FetchedAddresses);
    }

    [Fact]
    public void Only_articles_with_pictures_to_import_wait_for_them()
    {
        Assert.True(PictureAttacher.NeedsPictures(CreateArticle("https://source.example/a.jpg")));
        Assert.False(PictureAttacher.NeedsPictures(CreateArticle()));
        Assert.False(
            PictureAttacher.NeedsPictures(
                CreateArticle() with
                {
                    Pictures = [new Picture { Caption = "A page saved as text has words alone." }],
                }
            )
        );
        Assert.False(
            PictureAttacher.NeedsPictures(
                CreateArticle("https://source.example/a.jpg") with
                {
                    Status = ArticleStatus.Withdrawn,
                }
            )
        );
    }
}
