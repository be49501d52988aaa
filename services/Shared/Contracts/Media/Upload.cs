namespace Broadsheet.Contracts;

/// <summary>A large file that is sent in parts, so that it passes proxies and survives a broken connection.</summary>
/// <param name="Id">
/// Names the upload in <c>/api/uploads/{id}</c> and in the parameter <c>upload</c>. Treat it as a secret.
/// </param>
/// <param name="Size">Size of the whole file in bytes.</param>
/// <param name="Offset">Bytes that are stored. The next part starts here.</param>
/// <param name="Expires">Time at which it is deleted, unless another part arrives.</param>
public sealed record Upload(string Id, long Size, long Offset, DateTimeOffset Expires)
{
    /// <summary>A size of parts that common proxies and CDNs accept.</summary>
    public const int PartBytes = 8 << 20;

    /// <summary>The answer to a request that names an upload and has a file too.</summary>
    public static readonly Problem WithBody = new("Send a file as the body, or name an upload, but not both.");

    /// <summary>The answer to the use of a file that lacks parts; null if it has all.</summary>
    public Problem? CheckComplete() =>
        Offset < Size ? new($"The upload has {Offset} of {Size} bytes. Send the rest first.", 409) : null;
}
