using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>
/// On a full disk, articles are refused with a reason and pages are served. Everything continues when there is space
/// again.
/// </summary>
[Trait("level", "all")]
public sealed class FullDiskTests
{
    [Fact]
    public async Task Articles_are_refused_while_the_disk_is_full_and_pages_are_served()
    {
        await using var site = new AllInOneProcess();
        await using var disk = await SmallDisk.MountAsync(site.Data);
        try
        {
            await site.InitializeAsync();
            var first = await site.PostArticleAsync(Article(1));
            await site.WaitForPathAsync(first);
            disk.Fill();

            await site.ExpectAsync("articles refused", async () =>
                (await SendAsync(site, 2)).StatusCode == HttpStatusCode.InsufficientStorage
            );
            using var refused = await SendAsync(site, 3);
            Assert.Equal("application/problem+json", refused.Content.Headers.ContentType?.MediaType);
            Assert.Contains(
                "disk",
                JsonNode.Parse(await refused.Content.ReadAsStringAsync())!["detail"]!.GetValue<string>()
            );
            Assert.NotNull(await site.GetArticlePageAsync(first));
            // The result of the last check is cached for a moment.
            await site.ExpectAsync("readiness with a warning", async () =>
                (await site.GetTextAsync("/health/ready")).Contains("\"degraded\"", StringComparison.Ordinal)
            );
            using var ready = await site.Reader.GetAsync("/health/ready");
            var report = JsonNode.Parse(await ready.Content.ReadAsStringAsync())!;
            Assert.Equal((HttpStatusCode.OK, "degraded"), (ready.StatusCode, report["status"]!.GetValue<string>()));
            Assert.Contains("full", report["warnings"]!["disk"]!.GetValue<string>());
            Assert.Contains("The disk is full", site.Server.Output);

            disk.Clear();
            var next = "";
            await site.ExpectAsync("articles taken in again", async () =>
            {
                using var answer = await SendAsync(site, 4);
                if (answer.StatusCode == HttpStatusCode.Accepted)
                    next = await TestSite.ReadAcceptedIdAsync(answer);
                return next.Length > 0;
            });
            await site.WaitForPathAsync(next);
            await site.ExpectAsync("healthy again", async () =>
                (await site.GetTextAsync("/health/ready")).Contains("\"healthy\"", StringComparison.Ordinal)
            );
        }
        finally
        {
            if (site.Server is not null)
                await site.Server.KillAsync();
        }
    }

    private static Task<HttpResponseMessage> SendAsync(AllInOneProcess site, int number) =>
        site.Operator.PostAsJsonAsync("/api/articles", Article(number));

    private static object Article(int number) =>
        new
        {
            guid = $"disk-{number}",
            section = "Disks",
            language = "en",
            headline = $"Disk {number}",
            body = "<p>Words.</p>",
        };
}
