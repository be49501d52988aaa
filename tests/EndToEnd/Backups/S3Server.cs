using Amazon.Runtime;
using Amazon.S3;
using Amazon.S3.Model;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Tests.EndToEnd.Backups;

/// <summary>A MinIO server with one bucket.</summary>
internal sealed class S3Server : IAsyncDisposable
{
    public const string Bucket = "news";
    public const string KeyId = "broadsheet";

    private readonly int port = LoopbackPorts.Reserve();
    private readonly HttpClient http = new();
    private readonly ServerProcess server;

    private S3Server()
    {
        server = ServerProcess.CreateBackingServer("minio", port, TestEnvironment.CreateFolder("s3"), null, Secret);
        Client = new(
            new BasicAWSCredentials(KeyId, Secret),
            new AmazonS3Config
            {
                ServiceURL = Url,
                AuthenticationRegion = "us-east-1",
                ForcePathStyle = true,
            }
        );
    }

    public string Secret { get; } = Guid.NewGuid().ToString("N");

    public ServerProcess Process => server;

    public string Url => $"http://127.0.0.1:{port}";

    public AmazonS3Client Client { get; }

    /// <summary>The variables for a backup. They replace all that the machine may have set.</summary>
    public Dictionary<string, string> Variables =>
        new()
        {
            ["AWS_ACCESS_KEY_ID"] = KeyId,
            ["AWS_SECRET_ACCESS_KEY"] = Secret,
            ["AWS_ENDPOINT_URL"] = Url,
            ["AWS_ENDPOINT_URL_S3"] = "",
            ["AWS_ENDPOINT_URL_STS"] = "",
            ["AWS_SESSION_TOKEN"] = "",
            ["AWS_ROLE_ARN"] = "",
            ["AWS_REGION"] = "us-east-1",
            ["AWS_EC2_METADATA_DISABLED"] = "true",
        };

    public static async Task<S3Server> StartAsync()
    {
        Environment.SetEnvironmentVariable("AWS_EC2_METADATA_DISABLED", "true");
        var started = new S3Server();
        try
        {
            await started.server.StartAsync();
            using var limit = new CancellationTokenSource(TimeSpan.FromMinutes(2));
            while (
                !(await started.http.GetAsync($"{started.Url}/minio/health/cluster", limit.Token)).IsSuccessStatusCode
            )
                await Task.Delay(100, limit.Token);
            await started.Client.PutBucketAsync(Bucket, limit.Token);
            return started;
        }
        catch
        {
            await started.DisposeAsync();
            throw;
        }
    }

    /// <summary>Starts a proxy to the server. A request for which <paramref name="admit"/> is false gets 403.</summary>
    public Task<LocalWebServer> StartProxyAsync(Func<HttpRequest, Task<bool>> admit) =>
        LocalWebServer.StartAsync(async context =>
        {
            var (asked, response) = (context.Request, context.Response);
            if (!await admit(asked))
            {
                response.StatusCode = StatusCodes.Status403Forbidden;
                return;
            }
            using var request = new HttpRequestMessage(new(asked.Method), Url + asked.Path + asked.QueryString)
            {
                Content = new StreamContent(asked.Body) { Headers = { ContentLength = 0 } },
            };
            // The signature covers the headers, the host included.
            foreach (var (name, value) in asked.Headers)
                if (name == "Content-Length")
                    request.Content.Headers.ContentLength = asked.ContentLength;
                else if (!request.Headers.TryAddWithoutValidation(name, value.ToString()))
                    request.Content.Headers.TryAddWithoutValidation(name, value.ToString());
            using var answer = await http.SendAsync(request);
            response.StatusCode = (int)answer.StatusCode;
            if (await answer.Content.ReadAsByteArrayAsync() is { Length: > 0 } body)
            {
                response.ContentLength = body.Length;
                await response.Body.WriteAsync(body);
            }
        });

    /// <summary>The time of the last write of each object.</summary>
    public async Task<Dictionary<string, DateTime?>> ListAsync() =>
        ((await Client.ListObjectsV2Async(new() { BucketName = Bucket })).S3Objects ?? []).ToDictionary(
            found => found.Key,
            found => found.LastModified
        );

    public Task WriteAsync(string key, string text) =>
        Client.PutObjectAsync(
            new PutObjectRequest
            {
                BucketName = Bucket,
                Key = key,
                ContentBody = text,
            }
        );

    public async ValueTask DisposeAsync()
    {
        Client.Dispose();
        http.Dispose();
        await server.DisposeAsync();
    }
}
