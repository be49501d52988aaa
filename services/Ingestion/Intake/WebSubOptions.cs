using System.ComponentModel.DataAnnotations;

namespace Broadsheet.Ingestion.Intake;

/// <summary>Settings under <c>Ingestion:WebSub</c>.</summary>
internal sealed class WebSubOptions
{
    /// <summary>Whether to subscribe to the hubs of sources.</summary>
    public bool Enabled { get; set; } = true;

    /// <summary>The lease to ask for. The hub may give another one.</summary>
    [Range(typeof(TimeSpan), "00:00:01", "365.00:00:00")]
    public TimeSpan Lease { get; set; } = TimeSpan.FromDays(10);

    /// <summary>Shortest pause between requests to a hub, even if its lease is shorter.</summary>
    [Range(typeof(TimeSpan), "00:00:00.001", "1.00:00:00")]
    public TimeSpan ShortestPause { get; set; } = TimeSpan.FromMinutes(1);

    /// <summary>Polling interval of sources whose hub announces changes.</summary>
    [Range(typeof(TimeSpan), "00:00:01", "7.00:00:00")]
    public TimeSpan PollEvery { get; set; } = TimeSpan.FromHours(6);
}
