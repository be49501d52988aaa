using Broadsheet.Contracts;
using Broadsheet.Formats.Text;

namespace Broadsheet.Content.Pictures;

/// <summary>Judges and quotes the instructions in a photo's file, where agencies write embargoes.</summary>
public static class PhotoInstructions
{
    /// <summary>Stands between the instructions of a file whose XMP and IIM differ.</summary>
    public const string Separator = " · ";

    /// <summary>Whether they may forbid showing the photo at a time. Words only ever add a hold.</summary>
    /// <param name="instructions">The instructions.</param>
    /// <param name="written">Time of the photo's article, for dates without a year.</param>
    /// <param name="shown">Time from which readers would get the photo.</param>
    public static bool MayEmbargo(string instructions, DateTimeOffset? written, DateTimeOffset shown) =>
        instructions
            .Split(Separator)
            .Any(part =>
                EmbargoNotice.Read(part, written) switch
                {
                    { End: { } end, IsExact: true } => end > shown,
                    { End: { } end } => end + EmbargoNotice.MaxMisreading > shown,
                    { } => true,
                    null => EmbargoNotice.IsMentioned(part) || TimeMention.NamesComingTime(part, shown),
                }
            );

    /// <summary>The sentence that an editor reads before the photo is published.</summary>
    public static string Describe(string instructions) => $"A photo has these instructions: “{instructions}”";

    /// <summary>
    /// The article without its held photos, and a sentence about each. A photo that is free only when the article's
    /// embargo ends gets that embargo too, in case the article is brought forward.
    /// </summary>
    /// <param name="article">The article with its copies.</param>
    /// <param name="instructions">The instructions of its fetched photos, by URL.</param>
    /// <param name="hold">Chooses the photos to hold.</param>
    /// <param name="now">Present time.</param>
    internal static (Article Article, List<string> Changes) Apply(
        Article article,
        Dictionary<string, string> instructions,
        PhotoHold hold,
        DateTimeOffset now
    )
    {
        if (instructions.Count == 0 || hold == PhotoHold.None)
            return (article, []);
        var shown = new[] { now, article.Embargo ?? default }.Max();
        var held = instructions
            .Where(one => hold == PhotoHold.All || MayEmbargo(one.Value, article.FirstPublished, shown))
            .ToDictionary();
        var rest = ArticlePictures.Remove(article, picture => held.ContainsKey(picture.Address ?? ""));
        rest = rest with
        {
            Pictures = [.. rest.Pictures.Select(AddEmbargo)],
            Videos =
            [
                .. rest.Videos.Select(one => one.Still is null ? one : one with { Still = AddEmbargo(one.Still) }),
            ],
        };
        var changes = held.Select(one =>
            $"The picture {one.Key} was left out. Its instructions may be an embargo: “{one.Value}” "
            + "An editor can add it from the media library."
        );
        return (rest, [.. changes]);

        Picture AddEmbargo(Picture picture) =>
            instructions.TryGetValue(picture.Address ?? "", out var words)
            && MayEmbargo(words, article.FirstPublished, now)
                ? picture with
                {
                    Embargo = shown,
                }
                : picture;
    }
}
