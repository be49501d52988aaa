using Broadsheet.Contracts;
using Broadsheet.Storage.Media;

namespace Broadsheet.Storage.Recordings.Conversions;

/// <summary>Tells from the stored files what readers get of a recording, and how far its conversion is.</summary>
internal sealed class PlaybackReader(
    RecordingCollections recordings,
    RecordingStore store,
    OriginalStore originals,
    ConversionQueue queue,
    IMediaStore media,
    TimeProvider time
)
{
    /// <summary>The article with the present playback of each uploaded recording.</summary>
    public async ValueTask<Article> AddToAsync(Article article, CancellationToken cancellation)
    {
        if (article is { Videos: [], Audio: [] })
            return article;
        var found = new Dictionary<string, Playback?>();
        foreach (var id in Playbacks.ListIds(article))
            found[id] = await FindAsync(id, cancellation);
        return Playbacks.Set(article, found.GetValueOrDefault);
    }

    /// <summary>Null if there is no such video or audio file.</summary>
    public async Task<Playback?> FindAsync(string id, CancellationToken cancellation)
    {
        var upload = await store.FindAnyAsync(id, cancellation);
        if (upload is null || upload.Facts.FindDocumentExtension() is not null)
            return null;
        var published = await store.FindAsync(id, cancellation);
        return CreatePlayback(upload, published, await media.FindAsync(id, cancellation));
    }

    /// <summary>Finds the states of the recordings and documents among some ids. None is withdrawn.</summary>
    public async Task<Dictionary<string, MediumStatus>> FindStatusesAsync(
        List<string> ids,
        CancellationToken cancellation
    )
    {
        // Read first, so that a conversion which has ended is never reported with the earlier files.
        var conversions = await recordings.Conversions.FindAllAsync(ids, cancellation);
        // An original leaves only after its result has come, so this order cannot miss both.
        var waiting = await recordings.Originals.FindAllAsync(ids, cancellation);
        var published = await recordings.FindAllPublishedAsync(ids, cancellation);
        var storedIds = waiting.Keys.Union(published.Keys).ToList();
        if (storedIds is [])
            return [];
        var retained = await recordings.Retained.FindAllAsync(storedIds, cancellation);
        var posters = await media.FindAllAsync(storedIds, cancellation);
        return storedIds.ToDictionary(id => id, CreateStatus);

        MediumStatus CreateStatus(string id)
        {
            var files = published.GetValueOrDefault(id);
            var stored = files?.First ?? waiting[id];
            var status = new MediumStatus(id, IsStored: true, IsWithdrawn: false);
            if (stored.Facts.FindDocumentExtension() is not null)
                return status;
            var conversion = conversions.GetValueOrDefault(id);
            var hasOriginal = waiting.ContainsKey(id) || retained.ContainsKey(id);
            return status with
            {
                Conversion = Describe(conversion, stored.Facts),
                Playback = CreatePlayback(stored, files, posters.GetValueOrDefault(id)),
                Omissions = ListOmissions(conversion?.Contents?.Omissions ?? [], stored.Facts.Omissions ?? []),
                Source = new()
                {
                    Sounds = conversion?.Contents?.Sounds ?? [],
                    Subtitles = conversion?.Contents?.Subtitles ?? [],
                    HasOriginal = hasOriginal,
                    OriginalExpires = originals.GetExpiry(retained.GetValueOrDefault(id)),
                    IsConvertible = queue.HasTranscoder && (hasOriginal || !stored.IsConverted()),
                    AtRisk = conversion?.AtRisk ?? [],
                },
            };
        }
    }

    private static Playback CreatePlayback(StoredRecording upload, PublishedFiles? published, Medium? poster)
    {
        var main = published?.Main ?? upload;
        var playback = new Playback
        {
            Path = main.GetPath(),
            Type = main.Facts.Type,
            Duration = main.Facts.Duration,
            Width = main.Facts.Width,
            Height = main.Facts.Height,
        };
        if (main.Facts.IsPending == true)
            return playback;
        var light = published?.Light;
        return playback with
        {
            IsReady = true,
            Size = main.Facts.Size,
            Poster = poster is null
                ? null
                : new()
                {
                    MediaId = upload.Id,
                    Width = poster.Width,
                    Height = poster.Height,
                    Colour = poster.Colour,
                },
            LightPath = light?.GetPath(),
            LightSize = light?.Facts.Size,
        };
    }

    // The Transcoder names the tracks, so its word replaces the scrubber's about the same kind.
    private static List<Omission>? ListOmissions(IReadOnlyList<Omission> converted, IReadOnlyList<Omission> scrubbed)
    {
        var named = converted.Select(one =>
            one.Kind == OmissionKind.UnreadSubtitles ? OmissionKind.Subtitles : one.Kind
        );
        List<Omission> all = [.. converted, .. scrubbed.ExceptBy(named, one => one.Kind)];
        return all is [] ? null : all;
    }

    // Null if an editor has nothing to wait for and nothing to do.
    private ConversionStatus? Describe(Conversion? conversion, Recording facts)
    {
        var status = conversion?.Describe(time.Now());
        if (conversion is not null && (queue.HasTranscoder || status is null))
            return status;
        var fault = facts.IsPending == true ? RecordingFault.Unplayable : facts.Fault;
        return fault is null ? null : new(ConversionState.Unavailable, 0, fault);
    }
}
