using Broadsheet.Contracts;
using Xunit;

namespace Broadsheet.Tests.Unit.Search;

/// <summary>Processes of Search that share an index in OpenSearch, behind <see cref="OpenSearchProxy"/>.</summary>
public abstract class OpenSearchServiceTestBase : IAsyncLifetime
{
    private protected string Folder { get; } =
        Path.Combine(Path.GetTempPath(), $"broadsheet-search-{Guid.NewGuid():N}");
    private readonly List<IAsyncDisposable> running = [];

    private protected OpenSearchTestIndex Index { get; } = new();

    private protected FakeExport Storage { get; } = new() { Articles = [Article("a"), Article("b")] };

    private protected OpenSearchProxy Proxy { get; private set; } = null!;

    private protected string CaFile => Path.Combine(Folder, "ca.pem");

    public async ValueTask InitializeAsync()
    {
        Directory.CreateDirectory(Folder);
        running.Add(Proxy = await OpenSearchProxy.StartAsync(Index.Server));
        await File.WriteAllTextAsync(CaFile, Proxy.Authority);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var part in Enumerable.Reverse(running))
            await part.DisposeAsync();
        Index.Dispose();
        Directory.Delete(Folder, recursive: true);
        GC.SuppressFinalize(this);
    }

    private protected static Article Article(string id, int version = 1) => TestIndex.Article(id, version: version);

    private protected static Article Killed(string id) => Article(id, 2) with { Status = ArticleStatus.Withdrawn };

    private protected string Connect(string password = OpenSearchProxy.Password, string hostsBefore = "") =>
        $"--ConnectionStrings:OpenSearch=https://search:{Uri.EscapeDataString(password)}@"
        + $"{hostsBefore}{Proxy.Host}/{Index.Alias}";

    /// <summary>Starts a process. Settings replace those for the proxy.</summary>
    private protected async Task<SearchProcess> StartAsync(params string[] settings)
    {
        var process = await SearchProcess.StartAsync(
            Storage,
            TimeProvider.System,
            ["--Data=" + Folder, "--Search:OpenSearchCaFile=" + CaFile, Connect(), .. settings]
        );
        running.Add(process);
        return process;
    }

    private protected async Task<SearchProcess> StartReadyAsync(params string[] settings)
    {
        var process = await StartAsync(settings);
        await process.WaitUntilReadyAsync();
        return process;
    }
}
