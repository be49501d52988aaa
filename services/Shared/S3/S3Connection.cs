using Amazon;
using Amazon.Runtime;
using Amazon.Runtime.SharedInterfaces;
using Amazon.S3;
using Amazon.SecurityToken;

namespace Broadsheet.S3;

/// <summary>
/// Creates the S3 client. Credentials and region are always given, because the SDK's own search for them ends at the
/// instance metadata address.
/// </summary>
internal static class S3Connection
{
    public static AmazonS3Client Open(S3Settings settings)
    {
        // Also closes the SDK's other ways there, such as AWS_DEFAULTS_MODE=auto.
        Environment.SetEnvironmentVariable("AWS_EC2_METADATA_DISABLED", "true");
        AWSCredentials credentials = settings switch
        {
            { HasKey: false } => new WebIdentity(settings),
            { SessionToken: { } token } => new SessionAWSCredentials(settings.KeyId, settings.Secret, token),
            _ => new BasicAWSCredentials(settings.KeyId, settings.Secret),
        };
        // Many other servers have no host name for each bucket, and reject the checksums that the SDK adds by default.
        var config = new AmazonS3Config
        {
            ForcePathStyle = settings.Endpoint is not null,
            RequestChecksumCalculation = RequestChecksumCalculation.WHEN_REQUIRED,
            ResponseChecksumValidation = ResponseChecksumValidation.WHEN_REQUIRED,
        };
        return new CompatibleS3Client(credentials, Configure(config, settings.Endpoint, settings.Region));
    }

    private static T Configure<T>(T config, string? endpoint, string region)
        where T : ClientConfig
    {
        config.IgnoreConfiguredEndpointUrls = true;
        config.ConnectTimeout = TimeSpan.FromSeconds(5);
        config.MaxErrorRetry = 2;
        if (endpoint is null)
            config.RegionEndpoint = RegionEndpoint.GetBySystemName(region);
        else
            (config.ServiceURL, config.AuthenticationRegion) = (endpoint, region);
        return config;
    }

    private sealed class WebIdentity(S3Settings settings)
        : AssumeRoleWithWebIdentityCredentials(Path.GetFullPath(settings.TokenFile!), settings.Role, "broadsheet")
    {
        protected override ICoreAmazonSTS CreateClient() =>
            new AmazonSecurityTokenServiceClient(
                new AnonymousAWSCredentials(),
                Configure(new AmazonSecurityTokenServiceConfig(), settings.StsEndpoint, settings.Region)
            );
    }
}
