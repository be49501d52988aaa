using System.Text.Json;
using Broadsheet.Clients.Newsroom;
using Broadsheet.Content.Pictures;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Intake.Articles;
using Broadsheet.Ingestion.Intake.LivePosts;
using Broadsheet.Publication.Fronts;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Intake.Files;

/// <summary>
/// Loads the sample articles if no article has been accepted yet, so that a new site has content. Readers get each
/// article as soon as its pictures are stored, the newest first. If the process ends meanwhile, the next start
/// continues.
/// </summary>
internal sealed partial class SampleLoader(
    IAcceptanceStore store,
    Outbox outbox,
    PictureImporter importer,
    LivePostSender postSender,
    SampleFront front,
    NewsroomClient newsroom,
    IConfiguration configuration,
    IHostApplicationLifetime lifetime,
    DataFolder data,
    IOptions<IngestionOptions> options,
    IOptions<SiteOptions> site,
    TimeProvider time,
    ILogger<SampleLoader> logger
) : BackgroundService, IBackgroundJob
{
    private const string PictureFolder = "pictures";

    // Exists from the beginning of the loading to its end. Its time is that of the beginning: samples that are loaded
    // again after an interruption then have the same times, so that they are no new versions.
    internal const string UnfinishedFile = "samples-unfinished";
    private static readonly TimeSpan NewestAge = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan PostRetryDelay = TimeSpan.FromMilliseconds(200);

    public bool IsIdle => ExecuteTask is { IsCompleted: true };

    protected override async Task ExecuteAsync(CancellationToken stopping)
    {
        if (options.Value.Samples is not { Length: > 0 } folder)
            return;
        // Pictures are stored over HTTP. In one process that is the program's own port, which must be open first.
        var started = new TaskCompletionSource();
        await using var registration = lifetime.ApplicationStarted.Register(started.SetResult);
        await started.Task.WaitAsync(stopping);
        while (true)
        {
            try
            {
                var unfinished = data.GetFilePath(UnfinishedFile);
                if (!File.Exists(unfinished))
                {
                    if (!await store.IsEmptyAsync(stopping))
                        return;
                    await File.WriteAllBytesAsync(unfinished, [], stopping);
                }
                var began = new DateTimeOffset(File.GetLastWriteTimeUtc(unfinished)).TruncateToMilliseconds();
                await front.AddAsync(began, stopping);
                await LoadAsync(Path.Combine(AppContext.BaseDirectory, folder), began, stopping);
                File.Delete(unfinished);
                return;
            }
            catch (Exception exception) when (!stopping.IsCancellationRequested)
            {
                Log.Failed(logger, folder, exception);
                await Task.Delay(TimeSpan.FromSeconds(5), time, stopping);
            }
        }
    }

    private async Task LoadAsync(string folder, DateTimeOffset began, CancellationToken stopping)
    {
        var requests = new List<ArticleRequest>();
        var extras = new Dictionary<ArticleRequest, SampleExtras?>();
        var plans = new List<DraftImport>();
        foreach (var path in Directory.EnumerateFiles(folder, "*.json").Order(StringComparer.Ordinal))
        {
            var content = await File.ReadAllBytesAsync(path, stopping);
            try
            {
                // A sample is an article and its extras in one object, so each type passes over the other's fields.
                var request = JsonSerializer.Deserialize<ArticleRequest>(content, JsonDefaults.Options)!;
                extras[request] = JsonSerializer.Deserialize<SampleExtras>(content, JsonDefaults.Options);
                requests.Add(request);
            }
            catch (JsonException exception)
            {
                Log.Refused(logger, path, exception.Message);
            }
        }
        // The samples' times are moved, so that the newest one is from now.
        var age = began - NewestAge - requests.Max(GetTime);
        var (count, livePosts) = (0, new List<(string ArticleId, LivePostRequest Post)>());
        foreach (var request in requests.OrderByDescending(GetTime))
        {
            var draft = request.ToDraft() with
            {
                FirstPublished = request.FirstPublished + age,
                Updated = request.Updated + age,
                Videos =
                [
                    .. (request.Videos ?? []).Select(video =>
                        video with
                        {
                            Address = site.Value.AddressOf(video.Address),
                        }
                    ),
                ],
                Pictures = await ImportPicturesAsync(
                    Path.Combine(folder, PictureFolder),
                    request.Pictures ?? [],
                    stopping
                ),
            };
            var article = PendingArticleFactory.Create(
                request,
                draft,
                StoredSample.Maker,
                site.Value,
                options.Value,
                time.Now()
            );
            if (!article.Ok)
            {
                Log.Refused(logger, request.Guid, article.Problem.Detail);
                continue;
            }
            await outbox.AcceptAsync([article.Value], stopping);
            count++;
            livePosts.AddRange(
                (extras[request]?.Posts ?? []).Select(post =>
                    (article.Value.Article.Id, post with { Published = post.Published + age })
                )
            );
            if (extras[request]?.Plan is { } plan)
                plans.Add(plan.ToDraft(article.Value.Article, began, site.Value.FindZone()));
        }
        Log.Loaded(logger, count);
        foreach (var (articleId, post) in livePosts)
            await SendPostAsync(articleId, post, stopping);
        if (configuration.HasNewsroom() && await newsroom.ImportDraftsAsync(plans, stopping) is { } problem)
            Log.Refused(logger, folder, problem.Detail);
    }

    private static DateTimeOffset GetTime(ArticleRequest request) =>
        request.Updated ?? request.FirstPublished ?? default;

    // Storage receives the article a moment after it was accepted.
    private async Task SendPostAsync(string articleId, LivePostRequest post, CancellationToken stopping)
    {
        while (true)
        {
            var sent = await postSender
                .SendAsync(
                    articleId,
                    LivePostSender.GetId(articleId, post.Guid ?? ""),
                    post,
                    new LivePostEdit { MayCreate = true, By = StoredSample.Maker },
                    stopping
                )
                .CatchOutageAsync();
            if (sent.Ok)
                return;
            if (sent.Problem.Status is not (StatusCodes.Status404NotFound or StatusCodes.Status503ServiceUnavailable))
            {
                Log.Refused(logger, post.Guid, sent.Problem.Detail);
                return;
            }
            await Task.Delay(PostRetryDelay, time, stopping);
        }
    }

    // The file of a live blog's article also has the posts. Any file may have a follow-up.
    private sealed record SampleExtras(IReadOnlyList<LivePostRequest>? Posts, SamplePlan? Plan);

    // The samples have file names instead of media ids.
    private async Task<IReadOnlyList<Picture>> ImportPicturesAsync(
        string folder,
        IReadOnlyList<Picture> pictures,
        CancellationToken stopping
    )
    {
        var imported = new List<Picture>();
        foreach (var picture in pictures)
        {
            var path = Path.Combine(folder, picture.MediaId ?? "");
            var medium = await importer.ImportAsync(await File.ReadAllBytesAsync(path, stopping), null, stopping);
            if (medium.Ok)
                imported.Add(picture with { MediaId = medium.Value.Id });
            else
                Log.Refused(logger, path, medium.Problem.Detail);
        }
        return imported;
    }

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Information,
            Message = "Loaded {Count} sample articles; broadsheet samples remove removes them"
        )]
        public static partial void Loaded(ILogger logger, int count);

        [LoggerMessage(Level = LogLevel.Warning, Message = "The sample {Path} cannot be used: {Reason}")]
        public static partial void Refused(ILogger logger, string? path, string reason);

        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "Could not load the sample articles from {Folder}; trying again"
        )]
        public static partial void Failed(ILogger logger, string folder, Exception exception);
    }
}
