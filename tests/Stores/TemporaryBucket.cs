using Broadsheet.S3;
using Xunit;

namespace Broadsheet.Tests.Stores;

/// <summary>A prefix of one test's own in the bucket of a real S3 server, emptied at the test's end.</summary>
internal sealed class TemporaryBucket : IAsyncDisposable
{
    private const string Variable = "BROADSHEET_TEST_S3";

    public TemporaryBucket()
    {
        var server = Environment.GetEnvironmentVariable(Variable);
        Assert.SkipWhen(
            string.IsNullOrEmpty(server),
            $"No S3: install micromamba and use tests/run --all, or set {Variable}."
        );
        Connection = server.Replace("?", $"/{Guid.NewGuid():N}?", StringComparison.Ordinal);
        Bucket = Open(Connection);
    }

    public string Connection { get; }

    public S3Bucket Bucket { get; }

    public static S3Bucket Open(string connection) =>
        new(S3Settings.ParseConnectionString(connection), TimeSpan.FromMinutes(1), 1_000);

    public async Task CreateAsync()
    {
        var settings = S3Settings.ParseConnectionString(Connection);
        using var client = S3Connection.Open(settings);
        try
        {
            await client.PutBucketAsync(settings.Bucket).WaitAsync(TimeSpan.FromMinutes(1));
        }
        catch (Amazon.S3.Model.BucketAlreadyOwnedByYouException)
        {
            // Another test has made it.
        }
    }

    /// <summary>The names of all objects.</summary>
    public async Task<List<string>> ListAsync() =>
        (await Bucket.ListAsync("", default)).ConvertAll(entry => entry.Name);

    public async ValueTask DisposeAsync() =>
        await Parallel.ForEachAsync(await ListAsync(), async (name, _) => await Bucket.DeleteAsync(name, default));
}
