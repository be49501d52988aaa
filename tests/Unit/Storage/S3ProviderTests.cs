using System.Net;
using System.Net.Sockets;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.S3;
using Broadsheet.Storage.Media;
using Broadsheet.Stores;
using Broadsheet.Stores.Documents;
using Broadsheet.Tests.Unit.Fetching;
using Microsoft.Extensions.Logging.Abstractions;
using Xunit;

namespace Broadsheet.Tests.Unit.Storage;

/// <summary>The ways in which providers differ from the S3 server of the other tests.</summary>
public sealed class S3ProviderTests : IDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory("broadsheet").FullName;
    private readonly Dictionary<string, Func<NetworkStream, CancellationToken, Task>> responses = [];
    private readonly RawHttpServer server;
    private readonly S3Bucket bucket;

    public S3ProviderTests()
    {
        server = new(IPAddress.Loopback, responses);
        var connection = $"s3://key:secret@bucket?endpoint=http://127.0.0.1:{server.Port}&region=auto";
        bucket = new(S3Settings.ParseConnectionString(connection), TimeSpan.FromMinutes(1), 1_000);
    }

    // Google Cloud Storage answers so. Amazon answers 204.
    [Fact]
    public async Task Deleting_a_missing_object_succeeds_but_not_in_a_missing_bucket()
    {
        AnswerNotFound("masters/gone", "NoSuchKey");
        AnswerNotFound("masters/lost", "NoSuchBucket");

        await bucket.DeleteAsync("masters/gone", default);

        var failure = await Assert.ThrowsAsync<S3Exception>(() => bucket.DeleteAsync("masters/lost", default));
        Assert.Contains("no such bucket", failure.Message);
    }

    // Providers bill a listing like a write, at more than ten times the price of a read.
    [Fact]
    public async Task The_regular_check_reads_one_byte_and_lists_nothing()
    {
        using var database = new SqliteDatabase(Path.Combine(folder, "storage.db"), "");
        var catalog = new SqliteDocumentCollection<S3Medium>(database, S3Medium.Schema);
        var store = new S3MediaStore(new FileMediaStore(folder), catalog, bucket, NullLogger<S3MediaStore>.Instance);
        var id = new string('a', 32);
        var medium = new Medium
        {
            Id = id,
            Width = 1,
            Height = 1,
            Focus = new FocalPoint { X = 0, Y = 0 },
            Colour = "#000000",
        };
        AnswerNotFound("masters/none", "NoSuchKey");
        responses["/bucket/masters/" + id] = RawHttpServer.Response("206 Partial Content\r\nContent-Length: 1", [1]);

        await store.CheckAsync(default);
        await catalog.SetAsync(new(id, medium, bucket.Location, IsComplete: true), default);
        await store.CheckAsync(default);

        Assert.Equal(2, server.Requests.Count);
        Assert.All(server.Requests, request => Assert.Contains("Range: bytes=0-0", request));
    }

    public void Dispose()
    {
        server.Dispose();
        Directory.Delete(folder, recursive: true);
    }

    private void AnswerNotFound(string name, string code) =>
        responses["/bucket/" + name] = RawHttpServer.Response(
            "404 Not Found\r\nContent-Type: application/xml",
            Encoding.UTF8.GetBytes($"<?xml version='1.0'?><Error><Code>{code}</Code><Message>No.</Message></Error>")
        );
}
