using System.Net.Http.Headers;

namespace Broadsheet.Fetching;

/// <summary>Response to a fetch: the body after decompression, or that the document is unchanged.</summary>
/// <param name="IsUnchanged">Whether the server answered 304; the content is then empty.</param>
/// <param name="Content">The body after decompression.</param>
/// <param name="ContentType">Value of the header <c>Content-Type</c>.</param>
/// <param name="ETag">Validator for the next fetch.</param>
/// <param name="LastModified">Validator for the next fetch.</param>
/// <param name="Address">The address after all redirects.</param>
public sealed record FetchResponse(
    bool IsUnchanged,
    byte[] Content,
    string? ContentType,
    string? ETag,
    string? LastModified,
    Uri Address
)
{
    /// <summary>
    /// The address to which the document has moved for good: the end of the permanent redirects (301 and 308) with
    /// which the fetch began. Null if there were none.
    /// </summary>
    public Uri? MovedTo { get; init; }

    /// <summary>
    /// Whether the connection ended before the body did, as its length says. Such a response has no validators.
    /// </summary>
    public bool IsIncomplete { get; init; }

    /// <summary>All headers of the response except those of its content.</summary>
    public HttpResponseHeaders? Headers { get; init; }

    /// <summary>The stated length of a body that was skipped, in bytes.</summary>
    public long? Length { get; init; }
}
