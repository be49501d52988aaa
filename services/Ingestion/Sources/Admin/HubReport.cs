namespace Broadsheet.Ingestion.Sources.Admin;

/// <summary>State of a subscription at a hub.</summary>
/// <param name="Address">The hub.</param>
/// <param name="Active">Whether it delivers now.</param>
/// <param name="LeaseEnds">End of its lease.</param>
/// <param name="LastDelivery">Time of its last delivery.</param>
/// <param name="Deliveries">Number of deliveries.</param>
/// <param name="Refused">Deliveries dropped because of their signature.</param>
/// <param name="Error">Its latest problem.</param>
internal sealed record HubReport(
    string Address,
    bool Active,
    DateTimeOffset? LeaseEnds,
    DateTimeOffset? LastDelivery,
    long Deliveries,
    long Refused,
    string? Error
);
