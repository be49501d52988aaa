using Broadsheet.Contracts;

namespace Broadsheet.Clients.Audience;

/// <summary>The size of a site's audience.</summary>
/// <param name="Subscribers">The subscribers of each newsletter, by its id.</param>
/// <param name="Devices">The browsers that get notifications.</param>
/// <param name="HasRelay">Whether mail leaves the machine. Otherwise it is written to files.</param>
public sealed record AudienceOverview(IReadOnlyDictionary<string, long> Subscribers, long Devices, bool HasRelay)
{
    /// <summary>The readers who joined on each of the last days, and are still on the list.</summary>
    public IReadOnlyList<DayReadCount> Joined { get; init; } = [];

    /// <summary>The mails that the relay accepted, by the day on which their sending was due.</summary>
    public IReadOnlyList<DayReadCount> Sent { get; init; } = [];

    /// <summary>Whether digests and notifications wait for a person, because the site was restored.</summary>
    public bool IsOnHold { get; init; }

    /// <summary>The reason why the last confirmation mail did not leave; null if it did.</summary>
    public string? ConfirmationFailure { get; init; }

    /// <summary>The readers who last ended a newsletter on each of the last days.</summary>
    public IReadOnlyList<DayReadCount> Left { get; init; } = [];

    /// <summary>The link with which Amazon asks to confirm its webhook; null if it has not lately.</summary>
    public string? WebhookConfirmationUrl { get; init; }
}
