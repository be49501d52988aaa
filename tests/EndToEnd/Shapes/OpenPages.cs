using System.Collections.Concurrent;
using System.Globalization;
using System.Net;

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>
/// Front pages that readers leave open. Each receives events, and connects again as a browser does when its connection
/// ends.
/// </summary>
public sealed class OpenPages : IAsyncDisposable
{
    private readonly CancellationTokenSource stopping = new();
    private readonly ConcurrentQueue<string> failures = new();
    private readonly ConcurrentQueue<TimeSpan> pauses = new();
    private readonly HttpClient client;
    private readonly Task running;

    /// <summary>Opens this number of pages.</summary>
    public OpenPages(TestSite site, int count)
    {
        client = new(new SocketsHttpHandler { UseProxy = false })
        {
            BaseAddress = site.Address,
            Timeout = Timeout.InfiniteTimeSpan,
        };
        running = Task.WhenAll(Enumerable.Range(0, count).Select(_ => KeepOpenAsync()));
    }

    /// <summary>A sentence for each page that could not connect.</summary>
    public IReadOnlyCollection<string> Failures => failures;

    /// <summary>The longest time that a gateway told a page to wait before it connects again.</summary>
    public TimeSpan LongestPause => pauses.DefaultIfEmpty().Max();

    /// <summary>The counts so far.</summary>
    public string Summary =>
        $"open pages reconnected {pauses.Count} times, after {LongestPause.TotalSeconds:0.0} s at most, "
        + $"{failures.Count} failed";

    private async Task KeepOpenAsync()
    {
        var delay = 0;
        while (!stopping.IsCancellationRequested)
        {
            try
            {
                using var request = new HttpRequestMessage(HttpMethod.Get, "/live?topics=home");
                request.Headers.Accept.ParseAdd("text/event-stream");
                using var answer = await client.SendAsync(
                    request,
                    HttpCompletionOption.ResponseHeadersRead,
                    stopping.Token
                );
                if (answer.StatusCode != HttpStatusCode.OK)
                {
                    failures.Enqueue($"GET /live: {(int)answer.StatusCode}");
                    return;
                }
                using var events = new StreamReader(await answer.Content.ReadAsStreamAsync(stopping.Token));
                while (await events.ReadLineAsync(stopping.Token) is { } line)
                    if (line.StartsWith("retry: ", StringComparison.Ordinal))
                        delay = int.Parse(line["retry: ".Length..], CultureInfo.InvariantCulture);
                pauses.Enqueue(TimeSpan.FromMilliseconds(delay));
                await Task.Delay(delay, stopping.Token);
            }
            catch (OperationCanceledException) when (stopping.IsCancellationRequested)
            {
                return;
            }
            catch (Exception exception) when (exception is HttpRequestException or IOException)
            {
                failures.Enqueue($"GET /live: {exception.Message}");
                return;
            }
        }
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        await stopping.CancelAsync();
        await running;
        client.Dispose();
        stopping.Dispose();
    }
}
