using System.Text.RegularExpressions;
using System.Web;
using Broadsheet.Contracts;

namespace Broadsheet.S3;

/// <summary>
/// A place in a bucket, and how to reach it: from a connection string, else from the standard variables of AWS. Using
/// this type does not load the AWS SDK.
/// </summary>
public sealed partial class S3Settings
{
    private const string Setting = "ConnectionStrings__S3";

    /// <summary>Reads everything but the place from the variables.</summary>
    /// <exception cref="S3Exception">A variable is missing or not valid.</exception>
    public S3Settings(string bucket, string prefix)
        : this(bucket, prefix, null, null, null) { }

    private S3Settings(string bucket, string prefix, (string Id, string Secret)? key, string? endpoint, string? region)
    {
        (Bucket, Prefix) = (bucket, prefix.Length == 0 ? "" : prefix + "/");
        (KeyId, Secret, SessionToken) = key is var (id, secret)
            ? (id, secret, null)
            : (Read("AWS_ACCESS_KEY_ID"), Read("AWS_SECRET_ACCESS_KEY"), Read("AWS_SESSION_TOKEN"));
        KeySource = key is null ? "AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY" : $"the key in {Setting}";
        EndpointSource = endpoint is null ? "AWS_ENDPOINT_URL" : $"the endpoint in {Setting}";
        RegionSource = region is null ? "AWS_REGION" : $"the region in {Setting}";
        Endpoint = endpoint is null ? ReadEndpoint("S3") : CheckEndpoint(endpoint, $"The endpoint in {Setting}");
        StsEndpoint = HasKey ? null : ReadEndpoint("STS");
        if (!HasKey && (TokenFile is null || Role is null))
            throw new S3Exception(
                "There are no credentials for S3. Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, "
                    + "or AWS_ROLE_ARN and AWS_WEB_IDENTITY_TOKEN_FILE."
            );
        Region = region
            ?? Read("AWS_REGION")
            ?? Read("AWS_DEFAULT_REGION")
            ?? (
                Endpoint is not null
                    ? "us-east-1"
                    : throw new S3Exception(
                        "S3 needs a region. Set AWS_REGION, or AWS_ENDPOINT_URL for a server other than Amazon's."
                    )
            );
    }

    /// <summary>The place as <c>s3://bucket/prefix/</c>, without a key.</summary>
    public string Location => $"s3://{Bucket}/{Prefix}";

    internal string Bucket { get; }

    /// <summary>The beginning of every key: empty, or ending in a slash.</summary>
    internal string Prefix { get; }

    internal string Region { get; }

    /// <summary>URL of the S3 server; null for Amazon's.</summary>
    internal string? Endpoint { get; }

    /// <summary>URL of the server that exchanges a web identity for a key; null for Amazon's.</summary>
    internal string? StsEndpoint { get; }

    internal string? KeyId { get; }

    internal string? Secret { get; }

    internal string? SessionToken { get; }

    internal string? TokenFile { get; } = Read("AWS_WEB_IDENTITY_TOKEN_FILE");

    internal string? Role { get; } = Read("AWS_ROLE_ARN");

    internal bool HasKey => KeyId is not null && Secret is not null;

    // The settings that error messages tell the operator to check.
    internal string KeySource { get; }

    internal string EndpointSource { get; }

    internal string RegionSource { get; }

    /// <summary>
    /// Reads <c>s3://KEY:SECRET@bucket/prefix?endpoint=URL&amp;region=R</c>, in which only the bucket is required.
    /// </summary>
    /// <exception cref="S3Exception">The text is not valid, or a variable is missing.</exception>
    public static S3Settings ParseConnectionString(string text)
    {
        var url = ConnectionString().Match(text.Trim());
        var query = HttpUtility.ParseQueryString(url.Groups["query"].Value);
        // The message does not repeat the text, because it may hold a secret.
        if (
            !url.Success
            || url.Groups["prefix"].Value.Contains("/.", StringComparison.Ordinal)
            || query.AllKeys.Any(name => name is not ("endpoint" or "region") || query.GetValues(name) is not [not ""])
        )
            throw new S3Exception(
                $"{Setting} must be a URL like s3://bucket/prefix or "
                    + "s3://KEY:SECRET@bucket/prefix?endpoint=URL&region=REGION. Write @ in the secret as %40."
            );
        return new(
            url.Groups["bucket"].Value,
            url.Groups["prefix"].Value.Trim('/'),
            url.Groups["id"].Success
                ? (Uri.UnescapeDataString(url.Groups["id"].Value), Uri.UnescapeDataString(url.Groups["secret"].Value))
                : null,
            query["endpoint"],
            query["region"]
        );
    }

    private static string? ReadEndpoint(string service)
    {
        var name = Read($"AWS_ENDPOINT_URL_{service}") is null ? "AWS_ENDPOINT_URL" : $"AWS_ENDPOINT_URL_{service}";
        return Read(name) is { } value ? CheckEndpoint(value, name) : null;
    }

    private static string CheckEndpoint(string value, string name) =>
        Uri.TryCreate(value, UriKind.Absolute, out var url) && url is { Scheme: "http" or "https", UserInfo: "" }
            ? value
            : throw new S3Exception($"{name} must be a URL like https://s3.example, without a user or password.");

    // Compose passes a variable without a value as empty text, and a secret from a file often ends in a line break.
    private static string? Read(string name) =>
        Environment.GetEnvironmentVariable(name)?.Trim() is { Length: > 0 } value ? value : null;

    // Amazon's secrets contain slashes, which people paste as they are.
    [GeneratedRegex(
        @"^s3://((?<id>[^:@/?]+):(?<secret>[^@]+)@)?(?<bucket>[\w.-]+)(?<prefix>(/[\w.-]+)*/?)(\?(?<query>.*))?\z",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex ConnectionString();
}
