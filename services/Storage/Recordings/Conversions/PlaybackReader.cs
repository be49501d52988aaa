using Broadsheet.Contracts;
using Broadsheet.Storage.Media;

namespace Broadsheet.Storage.Recordings.Conversions;

/// <summary>Tells from the stored files what readers get of a recording, and how far its conversion is.</summary>
internal sealed class PlaybackReader(
    RecordingCollections recordings,
    RecordingStore store,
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
        var main = await store.FindAsync(StoredRecording.GetKey(id, StoredRecording.Web), cancellation) ?? upload;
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
        var light = await store.FindAsync(StoredRecording.GetKey(id, StoredRecording.Light), cancellation);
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

    /// <summary>Null if an editor has nothing to wait for and nothing to do.</summary>
    public async Task<ConversionStatus?> FindStatusAsync(string id, CancellationToken cancellation)
    {
        var conversion = await recordings.Conversions.FindAsync(id, cancellation);
        var status = conversion?.Describe(time.Now());
        if (conversion is not null && (queue.HasTranscoder || status is null))
            return status;
        var facts = (await store.FindAnyAsync(id, cancellation))?.Facts;
        var fault = facts?.IsPending == true ? RecordingFault.Unplayable : facts?.Fault;
        return fault is null ? null : new(ConversionState.Unavailable, 0, fault);
    }
}
