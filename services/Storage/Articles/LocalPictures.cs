using Broadsheet.Contracts;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// Carries our local copies of an article's pictures and of its videos' captions to its next version. If those of a
/// correction cannot be fetched, the existing copies stay. New local copies alone are no change for readers.
/// </summary>
internal static class LocalPictures
{
    /// <summary>
    /// The received article with the local copies of pictures that it still has in common with the current one.
    /// </summary>
    public static Article CarryOver(Article received, Article current)
    {
        var localPictures = current
            .Pictures.Where(picture => picture is { Address: not null, MediaId: not null })
            .DistinctBy(picture => picture.Address)
            .ToDictionary(picture => picture.Address!);
        var localStills = current
            .Videos.Where(video => video is { Poster: not null, Still: not null })
            .DistinctBy(video => video.Poster)
            .ToDictionary(video => video.Poster!, video => video.Still);
        var localCaptions = VideoCaptions.FindFetched(current.Videos);
        var sizes = AudioSizes.ListFound(current);
        if (localPictures.Count == 0 && sizes.Count == 0 && localStills.Count == 0 && localCaptions.Count == 0)
            return received;
        var receivedAddresses = received.Pictures.Select(picture => picture.Address).ToHashSet();
        var picturesInBody = localPictures.Values.Where(picture =>
            !receivedAddresses.Contains(picture.Address) && BodyPictures.Contains(received.Body, picture.Address)
        );
        return received with
        {
            Audio = AudioSizes.Add(received, sizes),
            Pictures =
            [
                .. received.Pictures.Select(picture =>
                    picture is { MediaId: null, Address: { } address }
                    && localPictures.TryGetValue(address, out var copy)
                        ? picture with
                        {
                            MediaId = copy.MediaId,
                            Width = copy.Width,
                            Height = copy.Height,
                            Colour = copy.Colour,
                            IsAnimated = copy.IsAnimated,
                            Embargo = picture.Embargo ?? copy.Embargo,
                        }
                        : picture
                ),
                .. picturesInBody,
            ],
            Videos =
            [
                .. received
                    .Videos.Select(video => VideoCaptions.AddTexts(video, localCaptions))
                    .Select(video =>
                        video is { Still: null, Poster: { } poster } && localStills.TryGetValue(poster, out var still)
                            ? video with
                            {
                                Still = still,
                            }
                            : video
                    ),
            ],
        };
    }

    /// <summary>The article without the data that our local copies add, for comparisons.</summary>
    public static Article RemoveFrom(Article article) =>
        article with
        {
            Pictures =
            [
                .. article
                    .Pictures.Where(picture =>
                        (picture.Caption ?? picture.Credit) is not null
                        || !BodyPictures.Contains(article.Body, picture.Address)
                    )
                    .Select(picture =>
                        // An uploaded picture has no URL, so its id is all that names it.
                        picture with
                        {
                            MediaId = picture.Address is null ? picture.MediaId : null,
                            Width = null,
                            Height = null,
                            Colour = null,
                            IsAnimated = null,
                            Embargo = picture.Address is null ? picture.Embargo : null,
                        }
                    ),
            ],
            Videos =
            [
                .. article.Videos.Select(video =>
                    VideoCaptions.RemoveFetched(video) with
                    {
                        Still = null,
                        Playback = null,
                    }
                ),
            ],
            Audio = [.. article.Audio.Select(file => file with { FoundSize = null, Playback = null })],
        };
}
