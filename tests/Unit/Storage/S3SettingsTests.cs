using Broadsheet.Admin.Status;
using Broadsheet.S3;
using Microsoft.Extensions.Configuration;
using Xunit;

namespace Broadsheet.Tests.Unit.Storage;

/// <summary>The connection string of S3.</summary>
public sealed class S3SettingsTests
{
    [Theory]
    [InlineData("hunter/2+x", "hunter/2+x")]
    [InlineData("hunter%2F2%40", "hunter/2@")]
    public void A_secret_may_be_pasted_or_escaped_and_is_hidden_from_the_settings(string written, string secret)
    {
        var text = $"s3://KEY:{written}@news/a/b/?endpoint=http://127.0.0.1:9&region=eu-1\n";
        var settings = S3Settings.ParseConnectionString(text);
        Assert.Equal(
            ("s3://news/a/b/", "KEY", secret, "http://127.0.0.1:9", "eu-1"),
            (settings.Location, settings.KeyId, settings.Secret, settings.Endpoint, settings.Region)
        );
        var configuration = new ConfigurationManager { ["ConnectionStrings:S3"] = text };
        Assert.StartsWith("s3://(hidden)@news/", SettingsDump.Read(configuration)["ConnectionStrings:S3"]);
    }

    [Theory]
    [InlineData("https://KEY:hunter2@news")]
    [InlineData("s3://hunter2@news")]
    [InlineData("s3://KEY:hunter2@")]
    [InlineData("s3://KEY:hunter2@x@news")]
    [InlineData("s3://KEY:hunter2@news/../other?region=eu-1")]
    [InlineData("s3://KEY:hunter2@news?endpont=http://127.0.0.1:9")]
    [InlineData("s3://KEY:hunter2@news?region=eu-1&endpoint=")]
    [InlineData("s3://KEY:hunter2@news?endpoint=127.0.0.1:9")]
    [InlineData("s3://news?endpoint=http://KEY:hunter2@127.0.0.1:9")]
    public void An_invalid_connection_string_is_rejected_without_being_repeated(string text)
    {
        var message = Assert.Throws<S3Exception>(() => S3Settings.ParseConnectionString(text)).Message;
        Assert.Contains("ConnectionStrings__S3 must be a URL like", message);
        Assert.DoesNotContain("hunter2", message);
    }
}
