namespace Broadsheet.Fetching;

/// <summary>Limits and headers for one kind of document.</summary>
/// <param name="Name">Name of the kind in messages: <c>feed</c>.</param>
/// <param name="MaxBytes">Largest response body, in bytes after decompression.</param>
/// <param name="Accept">Value of the header <c>Accept</c>; null for that of feeds.</param>
public sealed record FetchProfile(string Name, int MaxBytes, string? Accept)
{
    /// <summary>Credentials for one origin. They are not sent again once a redirect has left that origin.</summary>
    public OriginCredentials? Credentials { get; init; }

    /// <summary>
    /// The address that gave the validators, after all redirects; null if it is the address that is fetched. A
    /// validator means nothing to another address, so it is sent to this one only.
    /// </summary>
    public Uri? ValidatorsFrom { get; init; }

    /// <summary>
    /// Whether to close the connection afterwards, because no further request to the server will follow soon.
    /// </summary>
    public bool ClosesConnection { get; init; }

    /// <summary>
    /// Whether a body is read up to where it breaks off, because its beginning is worth something alone.
    /// </summary>
    public bool TakesIncomplete { get; init; }

    /// <summary>Whether the URL is a secret, so that the request is left out of traces.</summary>
    public bool HasSecretAddress { get; init; }

    /// <summary>A picture. JPEG, PNG and WebP are preferred, since they are usually the original.</summary>
    public static FetchProfile ForPicture(int maxBytes) =>
        new(
            "picture",
            maxBytes,
            "image/jpeg, image/png, image/webp;q=0.9, image/avif;q=0.9, image/gif;q=0.8, */*;q=0.1"
        );

    /// <summary>Whether only the headers are wanted. It is still a GET, because signed URLs reject HEAD.</summary>
    public bool SkipsBody { get; init; }
}
