using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Amazon.Runtime;
using Amazon.SecurityToken;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit;
using Broadsheet.Tests.Unit.Pictures;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Backups;

/// <summary>Backups to a real S3 server.</summary>
[Trait("level", "all")]
public sealed class S3BackupTests
{
    private const string Target = $"s3://{S3Server.Bucket}/daily/paper";

    [Fact]
    public async Task A_site_whose_data_is_wiped_is_the_same_after_a_restore_from_S3()
    {
        await using var s3 = await S3Server.StartAsync();
        await using var store = await StoreSite.StartAsync("sqlite", async site =>
        {
            Directory.CreateDirectory(Path.Combine(site.Data, "pages"));
            await File.WriteAllTextAsync(Path.Combine(site.Data, "publication.json"), """{"name": "Selm Courier"}""");
            await File.WriteAllTextAsync(Path.Combine(site.Data, "pages/about.md"), "# About\n\nSince 1887.");
        });
        var site = store.Site;
        using var editor = await NewsroomClient.CreateAsync(site, "editor");
        using var picture = new ByteArrayContent(SamplePictures.Jpeg(640, 400));
        picture.Headers.ContentType = new("image/jpeg");
        var mediaId = Path.GetFileName(await store.SendAsync("POST", "/api/media", picture));
        var id = await PublishAsync("The bridge opens");
        await RunAsync(site, s3.Variables, 0, "backup", Target);
        await PublishAsync("The bridge closes");
        await AssertLaterRunsAreSafeAsync(site, s3);
        await AssertErrorsAreClearAsync(site, s3);
        var before = await ReadSiteAsync();

        await site.Server.StopAsync();
        Directory.Delete(site.Data, recursive: true);
        await site.RestartAsync();
        var objects = await s3.ListAsync();
        Assert.Contains("lacks 1 article", await RunAsync(site, s3.Variables, 2, "backup", Target));
        Assert.Equal(objects, await s3.ListAsync());
        await RestoreWithWebIdentityAsync(site, s3);
        await site.Server.StopAsync();
        await site.RestartAsync();

        Assert.Equal(before, await ReadSiteAsync());
        Assert.Contains("The bridge opens", before[0]);
        Assert.Contains("The bridge closes", await site.GetArticlePageAsync(id));
        await site.ExpectAsync("a search hit", async () => (int)(await site.SearchAsync("q=bridge"))["total"]! == 1);
        Assert.Contains("Selm Courier", await site.GetTextAsync("/"));
        Assert.Contains("Since 1887.", await site.GetTextAsync("/about"));
        using var returning = new NewsroomClient(site.Address);
        await returning.SubmitAsync(
            "/newsroom/sign-in",
            ("email", editor.Email),
            ("password", NewsroomClient.Password)
        );
        Assert.Contains("The bridge closes", await returning.Http.GetStringAsync($"/newsroom/articles/{id}"));

        async Task<string> PublishAsync(string headline)
        {
            var pictures = new[] { new { mediaId, alt = "A red square" } };
            var article = await site.PostArticleAsync(
                new
                {
                    guid = "bridge",
                    headline,
                    body = "<p>Today.</p>",
                    pictures,
                }
            );
            await site.ExpectAsync(headline, async () =>
                (await site.GetArticlePageAsync(article))?.Contains(headline) == true
            );
            return article;
        }

        async Task<string[]> ReadSiteAsync() =>
            [
                await store.GetAsync($"/api/articles/{id}/versions"),
                await store.GetAsync("/api/export"),
                Convert.ToHexString(await site.Operator.GetByteArrayAsync($"/api/backup/pictures/{mediaId}")),
            ];
    }

    private static async Task AssertLaterRunsAreSafeAsync(TestSite site, S3Server s3)
    {
        string[] foreign = ["pictures/ab/team.jpg", "records/notes.txt", $"old/pictures/ab/{new string('a', 32)}"];
        foreach (var name in foreign)
            await s3.WriteAsync($"daily/paper/{name}", "The operator's own");
        var requests = new ConcurrentQueue<string>();
        var (held, released) = (new TaskCompletionSource(), new TaskCompletionSource());
        await using var proxy = await s3.StartProxyAsync(async request =>
        {
            requests.Enqueue($"{request.Method} {request.Path}");
            if (released.Task.IsCompleted || request.Method != "PUT" || !request.Path.Value!.Contains("/generations/"))
                return true;
            held.SetResult();
            await released.Task;
            return false;
        });
        var variables = With(s3, "AWS_ENDPOINT_URL", $"http://127.0.0.1:{proxy.Port}");

        // This run stands still before its last step, and then fails.
        var interrupted = RunAsync(site, variables, 2, "backup", Target, "--keep", "1");
        await held.Task.WaitAsync(TestSite.DefaultTimeout);
        Assert.Contains("Another backup is writing", await RunAsync(site, s3.Variables, 2, "backup", Target));
        released.SetResult();
        await interrupted;
        Assert.Contains("1 generation checked", await RunAsync(site, s3.Variables, 0, "backup", "verify", Target));

        var earlier = await s3.ListAsync();
        await RunAsync(site, variables, 0, "backup", Target, "--keep", "1");
        var kept = await s3.ListAsync();
        Assert.Contains(earlier.Keys.Except(kept.Keys), key => key.EndsWith(".gz", StringComparison.Ordinal));
        Assert.All(foreign, name => Assert.Contains($"daily/paper/{name}", kept));
        Assert.Single(
            JsonNode.Parse(await RunAsync(site, s3.Variables, 0, "backup", "list", Target, "--json"))!.AsArray()
        );

        Assert.DoesNotContain(requests, request => request.Contains("/pictures/"));
        requests.Clear();
        await RunAsync(site, variables, 0, "backup", Target);
        Assert.NotEmpty(requests);
        Assert.DoesNotContain(requests, request => request.Contains("/records/"));
    }

    private static async Task AssertErrorsAreClearAsync(TestSite site, S3Server s3)
    {
        var closed = $"127.0.0.1:{LoopbackPorts.Reserve()}";
        (string Name, string Value, string Target, string Error)[] cases =
        [
            ("AWS_SECRET_ACCESS_KEY", "", Target, "no credentials for S3"),
            ("AWS_SECRET_ACCESS_KEY", s3.Secret + "x", Target, "does not accept the key"),
            ("AWS_REGION", "", "s3://absent/paper", "no such bucket"),
            ("AWS_ENDPOINT_URL", $"http://{closed}", Target, $"{closed} does not answer"),
            ("AWS_ENDPOINT_URL", $"http://me:{s3.Secret}@{closed}", Target, "without a user or password"),
            ("AWS_REGION", "", $"s3://me:{s3.Secret}@news/paper", "must be a folder or s3://"),
        ];
        await Task.WhenAll(
            cases.Select(async test =>
            {
                var output = await RunAsync(site, With(s3, test.Name, test.Value), 2, "backup", test.Target);
                Assert.Contains(test.Error, Assert.Single(output.Trim().Split('\n')));
                Assert.DoesNotContain(s3.Secret, output);
            })
        );
    }

    // A mock exchanges the token, as Amazon's STS does for a pod, for a temporary key that MinIO has issued.
    private static async Task RestoreWithWebIdentityAsync(OneProcessSite site, S3Server s3)
    {
        using var issuer = new AmazonSecurityTokenServiceClient(
            new BasicAWSCredentials(S3Server.KeyId, s3.Secret),
            new AmazonSecurityTokenServiceConfig { ServiceURL = s3.Url, AuthenticationRegion = "us-east-1" }
        );
        const string Role = "arn:aws:iam::000000000000:role/backup";
        var key = (await issuer.AssumeRoleAsync(new() { RoleArn = Role, RoleSessionName = "test" })).Credentials;
        await using var sts = await LocalWebServer.StartAsync(async context =>
        {
            Assert.Equal("pod-token", (await context.Request.ReadFormAsync())["WebIdentityToken"]);
            await context.Response.WriteAsync(
                $"""
                <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
                <AccessKeyId>{key.AccessKeyId}</AccessKeyId><SecretAccessKey>{key.SecretAccessKey}</SecretAccessKey>
                <SessionToken>{key.SessionToken}</SessionToken><Expiration>{key.Expiration:O}</Expiration>
                </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>
                """
            );
        });
        var variables = With(s3, "AWS_SECRET_ACCESS_KEY", "");
        variables["AWS_ROLE_ARN"] = Role;
        variables["AWS_ENDPOINT_URL_STS"] = $"http://127.0.0.1:{sts.Port}";
        variables["AWS_WEB_IDENTITY_TOKEN_FILE"] = Path.Combine(site.Folder, "token");
        await File.WriteAllTextAsync(variables["AWS_WEB_IDENTITY_TOKEN_FILE"], "pod-token");
        await RunAsync(site, variables, 0, "restore", Target);
    }

    private static Dictionary<string, string> With(S3Server s3, string name, string value) =>
        new(s3.Variables) { [name] = value };

    private static async Task<string> RunAsync(
        TestSite site,
        Dictionary<string, string> variables,
        int exitCode,
        params string[] arguments
    )
    {
        var result = await CommandLine.RunAsync(site, variables, arguments).WaitAsync(TimeSpan.FromMinutes(3));
        Assert.True(result.ExitCode == exitCode, $"{arguments[0]} ended with {result.ExitCode}: {result.Output}");
        return result.Output;
    }
}
