namespace Broadsheet.Web;

/// <summary>
/// Declares a query parameter or a header of an endpoint, and describes it for <c>openapi.json</c>. A query parameter
/// that is neither declared nor bound by the handler rejects a write, and counts as ignored in a read.
/// </summary>
public sealed record ApiParameter(
    string Name,
    string Description,
    bool IsInteger = false,
    bool IsRequired = false,
    bool IsHeader = false
)
{
    /// <summary>Whether a write is rejected unless the value is <c>true</c> or <c>false</c>.</summary>
    public bool IsBoolean { get; init; }

    /// <summary>Declares that the handler compares versions. Elsewhere the header rejects a write.</summary>
    public static ApiParameter IfMatch { get; } =
        new("If-Match", "The ETag that was read. The response is 412 if there is a newer one.", IsHeader: true);

    public static ApiParameter IfNoneMatch { get; } =
        new("If-None-Match", "With *, the response is 412 if the article exists. Not for NDJSON.", IsHeader: true);

    public static ApiParameter Since { get; } = new("since", "Only changes after this time (RFC 3339).");
}
