using System.Net;
using System.Text.RegularExpressions;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Site;
using Broadsheet.Site.Pictures;
using Microsoft.Extensions.Options;

namespace Broadsheet.Content.Pictures;

/// <summary>Adds masters to all pictures of an article: its own, those in its text, and those of its videos.</summary>
public sealed partial class PictureAttacher(
    PictureImporter desk,
    MediaClient library,
    CaptionImporter captions,
    AudioSizeFinder audio,
    IOptions<SiteOptions> site,
    IOptions<PictureOptions> options,
    TimeProvider time,
    PicturesAttached? attached = null
)
{
    // Nobody waits for older articles, and the import of an archive would take much longer.
    private static readonly TimeSpan MaxAgeOfNews = TimeSpan.FromHours(2);

    private const int MaxNamedSurplus = 20;

    private readonly PictureOptions limits = options.Value;

    private string OwnMedia => site.Value.AddressOf("/media/");

    private readonly record struct PictureRequest(string Key, string? Address, FocalPoint? Focus);

    /// <summary>Whether an article has pictures, captions or audio sizes to fetch. Others need not wait.</summary>
    public static bool NeedsPictures(Article article) =>
        article.Status == ArticleStatus.Published
        && (
            ListRequests(article).Any()
            || CaptionImporter.ListMissing(article).Any()
            || AudioSizeFinder.ListAddresses(article).Any()
        );

    /// <summary>
    /// Waits for the pictures, the renditions of the lead picture and the captions of videos, but not longer than the
    /// setting allows. Downloads that are still running then get <paramref name="extraWait"/>.
    /// </summary>
    public async Task<PictureAttachResult> AttachPicturesAsync(
        Article article,
        CancellationToken cancellation,
        MediumLookup? lookup = null,
        TimeSpan extraWait = default,
        PhotoHold hold = PhotoHold.Embargoed
    )
    {
        lookup ??= new(library, CancellationToken.None);
        var tasks = ListRequests(article)
            .Take(limits.MostPerArticle)
            .ToDictionary(
                wish => wish.Key,
                wish =>
                    wish.Address is not { } address ? PictureImporter.FindAsync(wish.Key, lookup)
                    : FindUploadedId(address) is { } id ? PictureImporter.FindAsync(id, lookup)
                    : desk.ImportAsync(address, wish.Focus, article.Source)
            );
        var texts = CaptionImporter
            .ListMissing(article)
            .Take(CaptionImporter.MaxPerArticle)
            .ToDictionary(track => track.Address, track => captions.ImportAsync(track.Address, track.Language));
        var sizes = AudioSizeFinder.ListAddresses(article).ToDictionary(address => address, audio.FindAsync);
        Task[] downloads = [.. tasks.Values, .. texts.Values, .. sizes.Values];
        var all = Task.WhenAll(downloads);
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var lead =
            tasks.Count > 0
            && PictureImporter.IsByApi(article.Source)
            && time.GetUtcNow() - article.FirstPublished < MaxAgeOfNews
                ? PrepareLeadAsync(tasks[ListRequests(article).First().Key], ending.Token)
                : Task.CompletedTask;
        await Task.WhenAny(Task.WhenAll(all, lead), Task.Delay(limits.Patience, time, ending.Token));
        await ending.CancelAsync();
        await all.WaitAsync(extraWait, time, cancellation).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        cancellation.ThrowIfCancellationRequested();
        // Decided before the results are read. Otherwise a download that ends in between is neither attached nor late.
        var pending = downloads.All(download => download.IsCompleted) ? null : all;
        var imported = tasks
            .Where(task => task.Value.IsCompletedSuccessfully)
            .ToDictionary(task => task.Key, task => task.Value.Result);
        var media = imported
            .Where(one => one.Value.Medium is not null)
            .ToDictionary(one => one.Key, one => one.Value.Medium!);
        var killed = imported.Where(one => one.Value.IsKilled).Select(one => one.Key).ToHashSet();
        var fetched = texts
            .Where(text => text.Value is { IsCompletedSuccessfully: true, Result.Ok: true })
            .ToDictionary(text => text.Key, text => text.Value.Result.Value!.Text);
        var found = sizes
            .Where(size => size.Value is { IsCompletedSuccessfully: true, Result: > 0 })
            .ToDictionary(size => size.Key, size => size.Value.Result!.Value);
        var captioned = article with
        {
            Audio = AudioSizes.Add(article, found),
            Videos = [.. article.Videos.Select(video => VideoCaptions.AddTexts(video, fetched))],
        };
        var illustrated = WithMedia(WithoutKilled(captioned, killed), media);
        // The library gets held photos too, because an editor publishes them from there.
        if (attached is not null)
            await attached(illustrated, imported.Values.Where(one => one.Medium is not null), cancellation);
        var instructions = imported
            .Where(one => one.Value.Instructions is not null)
            .ToDictionary(one => one.Key, one => one.Value.Instructions!);
        (illustrated, var held) = PhotoInstructions.Apply(illustrated, instructions, hold, time.GetUtcNow());
        var unstored = imported.Where(one => one.Value.ShouldRetry).Select(one => one.Key).ToList();
        return new PictureAttachResult(illustrated, unstored is [] ? pending : all, ShouldRetry: unstored is not [])
        {
            Unstored = unstored.ConvertAll(key =>
                $"The picture {key} was left out. It could not be stored. Send the article again."
            ),
            Changes = [.. DescribeMissing(article, imported), .. held, .. DescribeCaptions(article, texts)],
            Instructions = [.. instructions.Values.Distinct()],
            HasHeldPhoto = held.Count > 0,
        };
    }

    /// <summary>Adds the masters that Storage has under the ids that the article names. Nothing is fetched.</summary>
    public async Task<PictureAttachResult> AttachStoredAsync(Article article, MediumLookup lookup)
    {
        article = await AddPlaybackAsync(site.Value.GetAddresses().Links.Update(article));
        var found = new Dictionary<string, PictureImportResult>();
        foreach (var request in ListRequests(article).Take(limits.MostPerArticle))
            if ((request.Address is null ? request.Key : FindUploadedId(request.Address)) is { } id)
                found[request.Key] = await PictureImporter.FindAsync(id, lookup);
        var media = found
            .Where(one => one.Value.Medium is not null)
            .ToDictionary(one => one.Key, one => one.Value.Medium!);
        var killed = found.Where(one => one.Value.IsKilled).Select(one => one.Key).ToHashSet();
        return new(WithMedia(WithoutKilled(article, killed), media), null, found.Values.Any(one => one.ShouldRetry))
        {
            Changes = [.. DescribeMissing(article, found)],
        };
    }

    /// <summary>Whether the article has a picture of which the site has no copy.</summary>
    public static bool LacksCopies(Article article) =>
        ListRequests(article with { Videos = [.. article.Videos.Where(video => video.Still is null)] })
            .Any(request => request.Address is not null);

    private IEnumerable<string> DescribeMissing(Article article, Dictionary<string, PictureImportResult> imported)
    {
        var requests = ListRequests(article).ToList();
        foreach (var request in requests)
            if (imported.GetValueOrDefault(request.Key) is { Medium: null, ShouldRetry: false } failed)
                yield return Describe(request, failed.Reason);
        // Uploads have had their notice.
        foreach (var request in requests.Where(one => one.Address is not null && FindUploadedId(one.Address) is null))
        {
            foreach (var omission in imported.GetValueOrDefault(request.Key)?.Medium?.Omissions ?? [])
                yield return $"The picture {request.Key}: {omission.Description}";
        }
        // A body may have thousands of pictures.
        var surplus = requests.Skip(limits.MostPerArticle).ToList();
        var reason = $"An article may have {limits.MostPerArticle} pictures (Ingestion:Pictures:MostPerArticle).";
        foreach (var request in surplus.Take(MaxNamedSurplus))
            yield return Describe(request, reason);
        if (surplus.Count > MaxNamedSurplus)
            yield return $"{surplus.Count - MaxNamedSurplus} more pictures were left out. {reason}";

        static string Describe(PictureRequest request, string? reason) =>
            $"The picture {request.Key} was left out. {reason}";
    }

    private static IEnumerable<string> DescribeCaptions(
        Article article,
        Dictionary<string, Task<Result<Subtitles>>> texts
    )
    {
        foreach (var (address, _) in CaptionImporter.ListMissing(article))
            if (!texts.TryGetValue(address, out var import))
                yield return $"The subtitles {address} were left out. "
                    + $"{CaptionImporter.MaxPerArticle} files are fetched for an article.";
            else if (import is { IsCompletedSuccessfully: true, Result.Problem: { } problem })
                yield return $"The subtitles {address} were left out. {problem.Detail}";
            else if (import is { IsCompletedSuccessfully: true, Result.Value.Notice: { } notice })
                yield return $"The subtitles {address}: {notice}";
    }

    // A preview does not pass through Storage, which would do this.
    private async Task<Article> AddPlaybackAsync(Article article)
    {
        article = PlacedRecordings.AddUploads(article, url => url.StartsWith(OwnMedia, StringComparison.Ordinal));
        if (Playbacks.ListIds(article) is not [_, ..] ids)
            return article;
        var statuses = await library.ListStatusesAsync(ids, CancellationToken.None).OrNullIfUnavailableAsync();
        return Playbacks.Set(article, id => statuses?.FirstOrDefault(status => status.Id == id)?.Playback);
    }

    private async Task PrepareLeadAsync(Task<PictureImportResult> import, CancellationToken deadline)
    {
        if ((await import).Medium is { } medium)
            await library.PrepareLeadAsync(medium.Id, deadline);
    }

    // The id of an uploaded picture that the text shows by its address on this site. Fetching it would give a smaller
    // copy.
    private string? FindUploadedId(string address)
    {
        var url = site.Value.GetAddresses().Links.Update(address);
        if (!url.StartsWith(OwnMedia, StringComparison.OrdinalIgnoreCase))
            return null;
        var id = url[OwnMedia.Length..].Split('/')[0];
        return Rendition.IsMediumId(id) ? id : null;
    }

    // The text from a feed contains the pictures' addresses, so a killed picture must be removed from the text too.
    private static Article WithoutKilled(Article article, HashSet<string> keys)
    {
        var rest = ArticlePictures.Remove(article, picture =>
            (picture.MediaId ?? picture.Address) is { } key && keys.Contains(key)
        );
        return rest with { Body = keys.Aggregate(rest.Body, BodyPictures.Remove) };
    }

    /// <summary>
    /// Adds masters to the pictures of an article, by address or, for uploaded pictures, by id. Pictures from the text
    /// are added after the article's own.
    /// </summary>
    public static Article WithMedia(Article article, IReadOnlyDictionary<string, Medium> media)
    {
        var own = article.Pictures.Select(picture =>
            (picture.MediaId ?? picture.Address) is { } key && media.TryGetValue(key, out var medium)
                ? WithMedia(picture, medium)
                : picture with
                {
                    MediaId = null,
                }
        );
        var named = article.Pictures.Select(picture => picture.Address).ToHashSet();
        var inText = AddressesIn(article.Body)
            .Where(address => !named.Contains(address) && media.ContainsKey(address))
            .Select(address => WithMedia(new Picture { Address = address }, media[address]));
        var illustrated = article with
        {
            Pictures = [.. own.Where(picture => !EmptyLead.Matches(picture)), .. inText],
            SharePicture =
                article.SharePicture is { MediaId: { } id } shared && media.TryGetValue(id, out var found)
                    ? WithMedia(shared, found)
                    : null,
            Videos =
            [
                .. article.Videos.Select(video =>
                    video.Poster is { } poster && media.TryGetValue(poster, out var still)
                        ? video with
                        {
                            Still = WithMedia(new Picture { Address = poster }, still),
                        }
                        : video
                ),
            ],
        };
        return own.Take(1).Any(EmptyLead.Matches) ? EmptyLead.AddTo(illustrated) : illustrated;
    }

    private static Picture WithMedia(Picture picture, Medium medium) =>
        picture with
        {
            MediaId = medium.Id,
            Width = medium.Width,
            Height = medium.Height,
            Colour = medium.Colour,
            IsAnimated = medium.IsAnimated,
        };

    // Uploaded pictures are never fetched from elsewhere.
    private static IEnumerable<PictureRequest> ListRequests(Article article) =>
        article
            .Pictures.Where(picture => picture.Address is not null || picture.MediaId is not null)
            .Select(picture => new PictureRequest(
                picture.MediaId ?? picture.Address!,
                picture.MediaId is null ? picture.Address : null,
                picture.Focus
            ))
            .Concat(
                AddressesIn(article.Body)
                    .Where(address => !article.Pictures.Any(picture => picture.Address == address))
                    .Select(address => new PictureRequest(address, address, null))
            )
            .Concat(
                article
                    .Videos.Select(video => video.Poster)
                    .OfType<string>()
                    .Select(address => new PictureRequest(address, address, null))
            )
            .Concat(article.SharePicture?.MediaId is { } shared ? [new PictureRequest(shared, null, null)] : [])
            .DistinctBy(wish => wish.Key);

    private static IEnumerable<string> AddressesIn(string body) =>
        ImageInBody().Matches(body).Select(match => WebUtility.HtmlDecode(match.Groups[1].Value)).Distinct();

    // The cleaner writes the address as the first attribute. This pattern cannot occur in text or in another attribute,
    // because quotation marks are escaped there.
    [GeneratedRegex("<img src=\"([^\"]+)\"", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex ImageInBody();
}
