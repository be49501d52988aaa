using Broadsheet.Contracts;

namespace Broadsheet.Site.Pictures;

/// <summary>The site record of a picture for which editors have set a focal point or an end of its right.</summary>
public sealed record PictureRule
{
    /// <summary>The focal point in place of the master's, in whole hundredths.</summary>
    public FocalPoint? Focus { get; init; }

    /// <summary>Time from which the picture must not be shown.</summary>
    public DateTimeOffset? RightsEnd { get; init; }
}
