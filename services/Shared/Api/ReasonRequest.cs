namespace Broadsheet.Api;

/// <summary>The body of a request that only needs a reason, such as reviving an article or killing a picture.</summary>
public sealed record ReasonRequest
{
    /// <summary>The reason, which only editors see; truncated to 1,000 characters.</summary>
    public string? Reason { get; init; }
}
