using Broadsheet.Formats.Text;

namespace Broadsheet.Content.Pictures;

/// <summary>Judges and quotes the instructions in a photo's file, where agencies write embargoes.</summary>
public static class PhotoInstructions
{
    /// <summary>Whether they may forbid showing the photo at a time. Words only ever add a hold.</summary>
    /// <param name="instructions">The instructions.</param>
    /// <param name="written">Time of the photo's article, for dates without a year.</param>
    /// <param name="shown">Time from which readers would get the photo.</param>
    public static bool MayEmbargo(string instructions, DateTimeOffset? written, DateTimeOffset shown) =>
        EmbargoNotice.Read(instructions, written) switch
        {
            { End: { } end, IsExact: true } => end > shown,
            { End: { } end } => end + EmbargoNotice.MaxMisreading > shown,
            { } => true,
            null => EmbargoNotice.IsMentioned(instructions) || TimeMention.NamesComingTime(instructions, shown),
        };

    /// <summary>The sentence that an editor reads before the photo is published.</summary>
    public static string Describe(string instructions) => $"A photo has these instructions: “{instructions}”";
}
