using System.Collections.Concurrent;
using System.Net.Http.Json;
using Broadsheet.Commands;
using Broadsheet.Commands.Backup;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace Broadsheet.Tests.Unit.Tool;

/// <summary>A restore of one read and one write, on a site that fails as each test says.</summary>
public sealed class RestoreRetryTests
{
    private const int BrokenConnection = 0;

    private readonly ConcurrentQueue<string> bodies = new();

    [Theory]
    [InlineData(503)]
    [InlineData(504)]
    [InlineData(BrokenConnection)]
    public async Task An_unanswered_request_is_repeated_with_its_body(int failure)
    {
        await RestoreAsync(200, failure, failure, 200);
        Assert.Equal(["", "[1]", "[1]", "[1]"], bodies);
    }

    [Theory]
    [InlineData(503)]
    [InlineData(BrokenConnection)]
    public async Task A_longer_outage_names_the_way_to_continue(int failure)
    {
        var error = await Assert.ThrowsAsync<CommandException>(() => RestoreAsync(200, failure, failure, failure));
        Assert.Contains("--continue", error.Message);
        Assert.DoesNotContain("Repeat the request", error.Message);
    }

    [Fact]
    public async Task An_outage_before_the_first_write_does_not_advise_to_continue()
    {
        var error = await Assert.ThrowsAsync<CommandException>(() => RestoreAsync(503, 503, 503));
        Assert.StartsWith("Nothing was changed.", error.Message);
        Assert.DoesNotContain("--continue", error.Message);
    }

    [Theory]
    [InlineData(400, false)]
    [InlineData(507, true)]
    public async Task A_rejected_request_is_not_repeated(int status, bool canContinue)
    {
        var error = await Assert.ThrowsAsync<CommandException>(() => RestoreAsync(200, status, 200));
        Assert.Equal(2, bodies.Count);
        Assert.Equal(canContinue, error.Message.Contains("--continue", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_site_that_was_never_reached_is_not_waited_for()
    {
        using var site = SiteClient.Open(new($"http://127.0.0.1:{LoopbackPorts.Reserve()}", null, null));
        var restoring = RestoreRetry.RunAsync(site, [TimeSpan.FromHours(1)], () => SendAsync(site));
        var error = await Assert.ThrowsAsync<CommandException>(() => restoring.WaitAsync(TimeSpan.FromSeconds(30)));
        Assert.Contains("--to URL", error.Message);
    }

    private async Task RestoreAsync(params int[] statuses)
    {
        await using var server = await LocalWebServer.StartAsync(async context =>
        {
            using var body = new StreamReader(context.Request.Body);
            bodies.Enqueue(await body.ReadToEndAsync());
            var status = statuses[Math.Min(bodies.Count, statuses.Length) - 1];
            if (status == BrokenConnection)
            {
                context.Abort();
                return;
            }
            context.Response.StatusCode = status;
            await context.Response.WriteAsJsonAsync(new { detail = "It failed. Repeat the request in a few seconds." });
        });
        using var site = SiteClient.Open(new($"http://127.0.0.1:{server.Port}", null, null));
        var restoring = RestoreRetry.RunAsync(site, [TimeSpan.Zero, TimeSpan.Zero], () => SendAsync(site));
        await restoring.WaitAsync(TimeSpan.FromSeconds(30));
    }

    private static async Task<int> SendAsync(SiteClient site)
    {
        await site.GetAsync("/api/backup", CancellationToken.None);
        using var content = JsonContent.Create<int[]>([1]);
        await site.PostAsync("/api/backup/articles", content, CancellationToken.None);
        return 0;
    }
}
