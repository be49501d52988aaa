using Broadsheet.Site.Terms;

namespace Broadsheet.Site.Newsletters;

/// <summary>A story that a message may have. Audience keeps no word of an article.</summary>
/// <param name="Id">Id of the article.</param>
/// <param name="Section">Path of its section, see <see cref="SectionLimit"/>; empty if it does not matter.</param>
/// <param name="IsBreaking">Whether it is breaking news.</param>
public sealed record NewStory(string Id, string Section = "", bool IsBreaking = false)
{
    /// <summary>Time of its first publication.</summary>
    public DateTimeOffset Published { get; init; }

    /// <summary>Time from which it counts as breaking news; absent if it arrived late with that mark.</summary>
    public DateTimeOffset? BreakingSince { get; init; }

    /// <summary>The time that an editor has set for its notification.</summary>
    public DateTimeOffset? AlertAt { get; init; }
}
