namespace Broadsheet.Api;

/// <summary>The body of an order that only needs a reason, such as reviving an article or killing a picture.</summary>
public sealed record ReasonRequest
{
    /// <summary>The reason, for the desk only.</summary>
    public string? Reason { get; init; }
}
