namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>A request to pin an article to the home page.</summary>
internal sealed record PinRequest
{
    /// <summary>Place from 1, the top, to 20. The article that has this place now moves down by one.</summary>
    public int? Place { get; init; }

    /// <summary>Time at which the pin ends (RFC 3339); without it, the pin lasts until it is removed.</summary>
    public DateTimeOffset? Until { get; init; }
}
