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
        var poster = await media.FindAsync(id, cancellation);
        return playback with
        {
            IsReady = true,
            Size = main.Facts.Size,
            Poster = poster is null
                ? null
                : new()
                {
                    MediaId = id,
                    Width = poster.Width,
                    Height = poster.Height,
                    Colour = poster.Colour,
                },
            LightPath = light?.GetPath(),
            LightSize = light?.Facts.Size,
        };
    }

    /// <summary>The state of a recording or a document for the library; null if there is none.</summary>
    public async Task<MediumStatus?> FindStatusAsync(string id, bool isWithdrawn, CancellationToken cancellation)
    {
        // Read first, so that a conversion which has ended is never reported with the earlier files.
        var conversion = await recordings.Conversions.FindAsync(id, cancellation);
        if (await store.FindAnyAsync(id, cancellation) is not { } stored)
            return null;
        var status = new MediumStatus(id, IsStored: true, isWithdrawn);
        if (stored.Facts.FindDocumentExtension() is not null)
            return status;
        var hasOriginal = await originals.FindAsync(id, cancellation) is not null;
        return status with
        {
            Conversion = Describe(conversion, stored.Facts),
            Playback = await FindAsync(id, cancellation),
            Omissions = ListOmissions(conversion?.Contents?.Omissions ?? [], stored.Facts.Omissions ?? []),
            Source = new()
            {
                Sounds = conversion?.Contents?.Sounds ?? [],
                Subtitles = conversion?.Contents?.Subtitles ?? [],
                HasOriginal = hasOriginal,
                OriginalExpires = await originals.FindExpiryAsync(id, cancellation),
                IsConvertible = queue.HasTranscoder && (hasOriginal || !stored.IsConverted()),
                AtRisk = conversion?.AtRisk ?? [],
            },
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
