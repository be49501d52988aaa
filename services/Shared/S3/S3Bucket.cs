using Amazon.Runtime;
using Amazon.S3;
using Amazon.S3.Model;

namespace Broadsheet.S3;

/// <summary>
/// The objects below a prefix of an S3 bucket. Every failure is an <see cref="S3Exception"/>. The AWS SDK is loaded
/// when the first instance is created.
/// </summary>
/// <param name="settings">The place and the credentials.</param>
/// <param name="answerLimit">Longest wait for a response, besides the time for a body.</param>
/// <param name="slowestBytesPerSecond">A body that moves more slowly counts as no answer.</param>
public sealed class S3Bucket(S3Settings settings, TimeSpan answerLimit, int slowestBytesPerSecond)
{
    // Never disposed: the SDK shares its connections between all clients of the process.
    private readonly AmazonS3Client client = S3Connection.Open(settings);

    /// <summary>Returns the reason why nothing may be deleted just now, or null.</summary>
    public Func<string?>? FindDeletionBan { get; init; }

    /// <summary>The place as <c>s3://bucket/prefix/</c>.</summary>
    public string Location => settings.Location;

    /// <summary>The content of an object, or null if there is none.</summary>
    public Task<byte[]?> ReadAsync(string name, CancellationToken cancellation) =>
        SendAsync(
            async limit =>
            {
                try
                {
                    var key = settings.Prefix + name;
                    using var response = await client.GetObjectAsync(settings.Bucket, key, limit.Token);
                    limit.CancelAfter(GetTimeout(response.ContentLength));
                    using var content = new MemoryStream();
                    await response.ResponseStream.CopyToAsync(content, limit.Token);
                    return content.ToArray();
                }
                catch (AmazonS3Exception exception) when (exception.ErrorCode == "NoSuchKey")
                {
                    return null;
                }
            },
            cancellation
        );

    /// <summary>Writes an object. The server checks the content against its SHA-256.</summary>
    public Task WriteAsync(string name, byte[] content, CancellationToken cancellation) =>
        SendAsync(
            limit =>
            {
                limit.CancelAfter(GetTimeout(content.Length));
                var request = new PutObjectRequest
                {
                    BucketName = settings.Bucket,
                    Key = settings.Prefix + name,
                    InputStream = new MemoryStream(content),
                    // The signature then covers the SHA-256 of the whole body.
                    UseChunkEncoding = false,
                };
                return client.PutObjectAsync(request, limit.Token);
            },
            cancellation
        );

    /// <summary>
    /// Deletes an object if it exists. One at a time, because the request for many needs a checksum on which servers
    /// disagree.
    /// </summary>
    public Task DeleteAsync(string name, CancellationToken cancellation)
    {
        if (FindDeletionBan?.Invoke() is { } reason)
            throw new S3Exception(reason);
        // Google Cloud Storage reports a missing object here, unlike Amazon.
        return TrySendAsync(
            limit => client.DeleteObjectAsync(settings.Bucket, settings.Prefix + name, limit),
            cancellation
        );
    }

    /// <summary>
    /// Whether an object exists, which must not be empty. It reads one byte: a listing costs over ten times as much,
    /// and the response to HEAD has no body that could name an error.
    /// </summary>
    public Task<bool> ExistsAsync(string name, CancellationToken cancellation) =>
        TrySendAsync(
            async limit =>
            {
                var request = new GetObjectRequest
                {
                    BucketName = settings.Bucket,
                    Key = settings.Prefix + name,
                    ByteRange = new(0, 0),
                };
                using var response = await client.GetObjectAsync(request, limit);
            },
            cancellation
        );

    /// <summary>All objects whose names begin with a text.</summary>
    public async Task<List<S3Entry>> ListAsync(string start, CancellationToken cancellation)
    {
        var entries = new List<S3Entry>();
        var request = new ListObjectsV2Request { BucketName = settings.Bucket, Prefix = settings.Prefix + start };
        do
        {
            var page = await SendAsync(limit => client.ListObjectsV2Async(request, limit.Token), cancellation);
            entries.AddRange(
                (page.S3Objects ?? []).Select(found => new S3Entry(
                    found.Key[settings.Prefix.Length..],
                    found.Size!.Value,
                    found.LastModified!.Value.ToUniversalTime()
                ))
            );
            request.ContinuationToken = page.IsTruncated == true ? page.NextContinuationToken : null;
        } while (request.ContinuationToken is not null);
        return entries;
    }

    private TimeSpan GetTimeout(long bytes) => answerLimit + TimeSpan.FromSeconds(bytes / slowestBytesPerSecond);

    // False if there is no such object.
    private Task<bool> TrySendAsync(Func<CancellationToken, Task> send, CancellationToken cancellation) =>
        SendAsync(
            async limit =>
            {
                try
                {
                    await send(limit.Token);
                    return true;
                }
                catch (AmazonS3Exception exception) when (exception.ErrorCode == "NoSuchKey")
                {
                    return false;
                }
            },
            cancellation
        );

    private async Task<T> SendAsync<T>(Func<CancellationTokenSource, Task<T>> send, CancellationToken cancellation)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(answerLimit);
        try
        {
            return await send(limit).WaitAsync(limit.Token);
        }
        catch (Exception exception) when (!cancellation.IsCancellationRequested)
        {
            throw new S3Exception(
                $"Cannot use {Location}: {Describe(exception, isPublic: false)}".ReplaceLineEndings(" "),
                $"Cannot use S3: {Describe(exception, isPublic: true)}"
            );
        }
    }

    private string Describe(Exception exception, bool isPublic) =>
        exception switch
        {
            AmazonServiceException { ErrorCode: "SignatureDoesNotMatch" or "InvalidAccessKeyId" } =>
                $"the server does not accept the key. Check {settings.KeySource}.",
            AmazonServiceException { ErrorCode: "NoSuchBucket" } => "there is no such bucket. Create it first.",
            AmazonS3Exception { ErrorCode: "AccessDenied" } =>
                "access is denied. The key needs s3:ListBucket, s3:GetObject, s3:PutObject and s3:DeleteObject.",
            AmazonServiceException { ErrorCode: "PermanentRedirect" or "AuthorizationHeaderMalformed" } =>
                $"the bucket is not in the region {settings.Region}. Check {settings.RegionSource}.",
            AmazonServiceException { ErrorCode: { Length: > 0 } code } => isPublic
                ? $"the server reports {code}."
                : $"{code} ({exception.Message})",
            AmazonServiceException { StatusCode: > 0 and var status } =>
                $"the response with status {(int)status} is not from an S3 server. Check {settings.EndpointSource}.",
            OperationCanceledException or TimeoutException or HttpRequestException =>
                $"{(isPublic ? "the server" : settings.Endpoint ?? "Amazon S3")} does not answer"
                    + (
                        exception is HttpRequestException && !isPublic
                            ? $" ({exception.GetBaseException().Message})"
                            : ""
                    )
                    + $". Check {settings.EndpointSource}, {settings.RegionSource} and the network.",
            _ => isPublic ? "a request failed. The log has the reason." : exception.GetBaseException().Message,
        };
}
