namespace Broadsheet.Ingestion.Sources.Admin;

/// <summary>The state of a source's WebSub subscription, by which a hub pushes new items.</summary>
/// <param name="Address">URL of the hub.</param>
/// <param name="Active">Whether it delivers now.</param>
/// <param name="LeaseEnds">Time at which the subscription expires unless it is renewed.</param>
/// <param name="LastDelivery">Time of its last delivery.</param>
/// <param name="Deliveries">Number of updates that the hub has pushed.</param>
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
