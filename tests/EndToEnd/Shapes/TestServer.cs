using System.Diagnostics;
using System.Net.Sockets;

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>A server that tests start, stop and start again. Its output goes to a file in its folder.</summary>
public abstract class TestServer(string name, string folder) : IAsyncDisposable
{
    /// <summary>Time after which a server that was told to stop counts as hanging.</summary>
    protected static readonly TimeSpan StopLimit = TimeSpan.FromMinutes(2);

    private static readonly TimeSpan StartLimit = TimeSpan.FromMinutes(5);
    private static readonly HttpClient HealthClient = new() { Timeout = TimeSpan.FromSeconds(5) };

    private readonly string log = Path.Combine(folder, name + ".log");

    /// <summary>Its name in messages.</summary>
    public string Name => name;

    /// <summary>Whether it was started and has not ended.</summary>
    public abstract bool IsRunning { get; }

    /// <summary>Its output so far.</summary>
    public string Output => File.Exists(log) ? File.ReadAllText(log) : "";

    /// <summary>Its working folder.</summary>
    protected string Folder => folder;

    /// <summary>Starts it and waits until it is ready.</summary>
    public abstract Task StartAsync();

    /// <summary>Stops it in an orderly way, and waits until it has ended.</summary>
    public abstract Task StopAsync();

    /// <summary>Waits until it is ready.</summary>
    public async Task WaitUntilReadyAsync()
    {
        var started = Stopwatch.GetTimestamp();
        while (true)
        {
            if (!IsRunning)
            {
                await DrainOutputAsync();
                throw new InvalidOperationException($"{name} ended at its start:\n{ReadLogTail()}");
            }
            try
            {
                if (await IsReadyAsync())
                    return;
            }
            catch (Exception exception)
                when (exception is HttpRequestException or SocketException or TaskCanceledException)
            {
                // Not yet.
            }
            if (Stopwatch.GetElapsedTime(started) > StartLimit)
                throw new TimeoutException($"{name} was not ready after {StartLimit.TotalSeconds} s:\n{ReadLogTail()}");
            await Task.Delay(50);
        }
    }

    /// <inheritdoc />
    public abstract ValueTask DisposeAsync();

    /// <summary>Whether <c>/health/ready</c> of a program says that it is ready and connected to the broker.</summary>
    protected static async Task<bool> IsProgramReadyAsync(int port)
    {
        using var answer = await HealthClient.GetAsync(new Uri($"http://127.0.0.1:{port}/health/ready"));
        return answer.IsSuccessStatusCode
            && (await answer.Content.ReadAsStringAsync()).Contains("\"bus\":\"connected\"", StringComparison.Ordinal);
    }

    /// <summary>Asks once whether it is ready.</summary>
    protected abstract Task<bool> IsReadyAsync();

    /// <summary>Waits until the log has the last lines of a server that has ended.</summary>
    protected virtual Task DrainOutputAsync() => Task.CompletedTask;

    /// <summary>Opens the end of its log for writing.</summary>
    protected TextWriter OpenLog() =>
        new StreamWriter(File.Open(log, FileMode.Append, FileAccess.Write, FileShare.ReadWrite)) { AutoFlush = true };

    private string ReadLogTail() => string.Join('\n', Output.Split('\n').TakeLast(30));
}
