using System.Net;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Fetching;
using Broadsheet.Hosting.Concurrency;
using Broadsheet.Site.Pictures;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Options;

namespace Broadsheet.Content.Pictures;

/// <summary>
/// Imports pictures: fetches them with the same protection as feeds, creates a master, and stores it under the hash of
/// the file. Articles that need the same picture at the same time share one request. A server that does not answer is
/// not asked again for a while, so that it does not delay others. Sources take turns. A source whose pictures take too
/// long to decode gets no more turns in that hour.
/// </summary>
public sealed partial class PictureImporter(
    Fetcher fetcher,
    MediaClient library,
    ISourceNotes notes,
    IOptions<PictureOptions> options,
    TimeProvider time,
    ILogger<PictureImporter> logger,
    PictureRules? rules = null
) : IDisposable
{
    // Within this time, the same address is not fetched again. Articles that arrive together or are sent again share
    // the result.
    private static readonly TimeSpan CacheTime = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan SlowHostPause = TimeSpan.FromMinutes(1);

    private readonly PictureOptions limits = options.Value;
    private readonly MemoryCache cache = new(new MemoryCacheOptions { SizeLimit = 5_000 });
    private readonly SingleFlight<(string Address, FocalPoint? Focus, string Party), PictureImportResult> inFlight =
        new();
    private readonly DecodingBudget budget = new(options.Value.DecodingPerSource, time);

    // A source can use all places but one, however many pictures it has.
    private readonly FairSemaphore fetches = new(
        options.Value.FetchesAtOnce,
        Math.Max(1, options.Value.FetchesAtOnce / 2)
    );
    private readonly FairSemaphore decoders = new(
        options.Value.DecodedAtOnce,
        Math.Max(1, options.Value.DecodedAtOnce - 1)
    );
    private readonly KeyedFairSemaphore hosts = new(options.Value.FetchesAtOncePerHost);

    /// <summary>Imports the picture at an address in an article. Never throws.</summary>
    public Task<PictureImportResult> ImportAsync(string address, FocalPoint? focus, Source source)
    {
        if (cache.TryGetValue((address, focus), out PictureImportResult? taken))
            return Task.FromResult(taken!);
        return inFlight.RunAsync((address, focus, GetParty(source)), key =>
            Task.Run(() => ImportUncachedAsync(key.Address, key.Focus, source))
        );
    }

    /// <summary>
    /// The name under which a source takes turns. Articles from the API may have any number of sources, so they take
    /// turns together.
    /// </summary>
    public static string GetParty(Source source) => IsByApi(source) ? "api " + source.Name : source.Id!;

    // Clients with a key may import whole archives.
    internal static bool IsByApi(Source source) => source.Id is null or "api";

    /// <summary>Imports an uploaded picture.</summary>
    public Task<Result<Medium>> ImportAsync(byte[] content, FocalPoint? focus, CancellationToken cancellation) =>
        ImportAsync(content, focus, null, cancellation);

    private async Task<Result<Medium>> ImportAsync(
        byte[] content,
        FocalPoint? focus,
        Source? source,
        CancellationToken cancellation
    )
    {
        if (PictureFormat.CheckSupported(content) is { } refused)
            return refused;
        var id = ImageNormalizer.GetId(content, focus);
        var known = await library.FindAsync(id, cancellation);
        // The same bytes are not decoded twice. Only an upload can add the motion that a stored still lacks.
        if (IsKilled(known) || (known.Ok && (source is not null || known.Value.IsAnimated is true)))
            return known;

        using var decoder = await decoders.WaitAsync(source is null ? "brought" : GetParty(source), cancellation);
        var plan = PicturePlan.Create(content);
        // A second id would escape the end of the still's right.
        var mayAddMotion = plan.KeepsMotion && rules?.Find(id)?.RightsEnd is null;
        if (known.Ok && !mayAddMotion)
            return AddOmission(known.Value, plan.KeepsMotion ? OmissionKind.Animation : plan.Omitted);
        if (plan.KeepsMotion)
        {
            var animation = await library.FindAsync(ImageNormalizer.GetAnimationId(id), cancellation);
            if (animation.Ok || IsKilled(animation))
                return animation;
        }

        var normalized = Normalize(content, focus, source);
        if (!normalized.Ok)
            return normalized.Problem;
        var medium = normalized.Value.Medium;
        // The picture with an id never changes, so the motion of a stored still needs another.
        if (known.Ok && medium.IsAnimated is true)
            medium = medium with { Id = ImageNormalizer.GetAnimationId(id) };
        try
        {
            await library.SaveAsync(medium, normalized.Value.Master, cancellation);
            return medium;
        }
        // During a rolling upgrade, Storage may be of a release that takes no animated master.
        catch (HttpRequestException error) when (error.StatusCode == HttpStatusCode.BadRequest && plan.KeepsMotion)
        {
            var still = ImageNormalizer.CreateStill(content, focus).Value!.Omit(OmissionKind.Animation);
            await library.SaveAsync(still.Medium, still.Master, cancellation);
            return still.Medium;
        }
    }

    private static bool IsKilled(Result<Medium> found) => found.Problem?.Status == StatusCodes.Status410Gone;

    // Earlier releases stored no omissions.
    private static Medium AddOmission(Medium stored, OmissionKind? kind) =>
        kind is null ? stored : stored with { Omissions = stored.Omissions ?? [new(kind.Value)] };

    private Result<NormalizedImage> Normalize(byte[] content, FocalPoint? focus, Source? source)
    {
        var feed = source is null || IsByApi(source) ? null : source;
        if (feed is not null && budget.IsUsedUp(feed.Id!))
            return BudgetUsedUp();
        var started = time.GetTimestamp();
        var mostPixels = source is null ? ImageNormalizer.MaxPixels : limits.Megapixels * 1_000_000L;
        var normalized = ImageNormalizer.NormalizeImage(content, focus, mostPixels, isFromWire: feed is not null);
        if (feed is not null)
            budget.Spend(feed.Id!, time.GetElapsedTime(started));
        return normalized;
    }

    private Problem BudgetUsedUp() =>
        new(
            $"Decoding the pictures of its source has taken {limits.DecodingPerSource.TotalSeconds:N0} seconds in this hour, which is all that it may.",
            StatusCodes.Status429TooManyRequests
        );

    /// <summary>Finds a stored picture by its id.</summary>
    public static async Task<PictureImportResult> FindAsync(string mediumId, MediumLookup lookup)
    {
        try
        {
            return CreateResult(await lookup.FindAsync(mediumId));
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            return new PictureImportResult(null, exception.Message, ShouldRetry: true);
        }
    }

    private static PictureImportResult CreateResult(Result<Medium> medium) =>
        medium.Ok
            ? new PictureImportResult(medium.Value)
            : new PictureImportResult(null, medium.Problem.Detail)
            {
                IsKilled = medium.Problem.Status == StatusCodes.Status410Gone,
            };

    private async Task<PictureImportResult> ImportUncachedAsync(string address, FocalPoint? focus, Source source)
    {
        var (taken, isUsedUp) = await FetchAndImportAsync(new Uri(address), focus, source);
        if (isUsedUp)
            // Noted once an hour. The address itself is not blocked, because another source may have time left.
            return taken;
        if (taken.Reason is not null && !taken.ShouldRetry)
            Log.LeftOut(logger, address, taken.Reason);
        if (!taken.ShouldRetry)
            cache.Set(
                (address, focus),
                taken,
                new MemoryCacheEntryOptions { Size = 1, AbsoluteExpirationRelativeToNow = CacheTime }
            );
        return taken;
    }

    private async Task<(PictureImportResult Taken, bool IsUsedUp)> FetchAndImportAsync(
        Uri address,
        FocalPoint? focus,
        Source source
    )
    {
        try
        {
            // Checked before fetching, because there would be no time to decode the picture.
            var isUsedUp = !IsByApi(source) && budget.IsUsedUp(source.Id!);
            var fetched = isUsedUp ? BudgetUsedUp() : await FetchAsync(address, GetParty(source));
            var medium = fetched.Ok
                ? await ImportAsync(fetched.Value.Content, focus, source, CancellationToken.None)
                : fetched.Problem;
            isUsedUp =
                isUsedUp
                || (fetched.Ok && medium is { Ok: false, Problem.Status: StatusCodes.Status429TooManyRequests });
            if (isUsedUp)
                await notes.AddPicturesLeftOutAsync(
                    source.Id!,
                    source.Name,
                    limits.DecodingPerSource,
                    CancellationToken.None
                );
            var instructions = medium.Ok ? new PictureTags(fetched.Value!.Content).Instructions : null;
            return (CreateResult(medium) with { Instructions = instructions }, isUsedUp);
        }
        // The fetcher and the decoder return problems as values. An exception means that Storage cannot be reached, or
        // a bug.
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            Log.NotKept(logger, address.AbsoluteUri, exception.Message);
            return (new PictureImportResult(null, exception.Message, ShouldRetry: true), false);
        }
    }

    private Task<Result<FetchResponse>> FetchAsync(Uri address, string party) =>
        hosts.RunAsync(address.Host, party, () => FetchInTurnAsync(address, party));

    private async Task<Result<FetchResponse>> FetchInTurnAsync(Uri address, string party)
    {
        using var place = await fetches.WaitAsync(party);
        if (cache.TryGetValue(address.Authority, out _))
            return new Problem(
                $"{address.Host} has just kept another picture waiting for too long; it is left alone for a minute."
            );
        var fetched = await fetcher.GetAsync(
            address,
            FetchProfile.ForPicture(limits.SizeLimit),
            CancellationToken.None
        );
        if (!fetched.Ok && fetched.Problem.Status == StatusCodes.Status504GatewayTimeout)
            cache.Set(
                address.Authority,
                true,
                new MemoryCacheEntryOptions { Size = 1, AbsoluteExpirationRelativeToNow = SlowHostPause }
            );
        return fetched;
    }

    public void Dispose() => cache.Dispose();

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "The picture {Address} is left out: {Reason}")]
        public static partial void LeftOut(ILogger logger, string address, string reason);

        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "The picture {Address} could not be stored ({Reason}); trying again"
        )]
        public static partial void NotKept(ILogger logger, string address, string reason);
    }
}
