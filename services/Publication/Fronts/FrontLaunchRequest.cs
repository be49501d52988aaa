namespace Broadsheet.Publication.Fronts;

/// <summary>The order to launch a draft. An unknown field is an error, because a misspelt one would mean now.</summary>
internal sealed record FrontLaunchRequest
{
    /// <summary>Time of the launch; now if it is left out. Without an offset it is in the publication's zone.</summary>
    public DateTimeOffset? At { get; init; }
}
