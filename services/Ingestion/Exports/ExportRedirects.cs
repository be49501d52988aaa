namespace Broadsheet.Ingestion.Exports;

/// <summary>
/// The redirects that WordPress needs. They wait on the disk until the end, because any later post or list may take the
/// URL that one of them redirects.
/// </summary>
internal sealed class ExportRedirects(ExportTar tar) : IAsyncDisposable
{
    // The columns of the WordPress plugin Redirection.
    private const string Header = "source,target,regex,code\r\n";

    private readonly StreamWriter rows = new(tar.CreateTemporary());

    public WordPressPaths Paths { get; } = new();

    /// <summary>Adds a redirect. Neither URL may have a control character.</summary>
    public Task AddAsync(string from, string to, int status = StatusCodes.Status301MovedPermanently) =>
        rows.WriteAsync($"{from}\t{to}\t{status}\n");

    /// <summary>Adds a redirect to a URL that WordPress serves itself.</summary>
    public Task AddMoveAsync(string from, string to)
    {
        Paths.AddUrl(to);
        return AddAsync(from, to);
    }

    public async Task CompleteAsync(CancellationToken cancellation)
    {
        await rows.FlushAsync(cancellation);
        await tar.AddAsync("old-urls.csv", file => WriteAsync(file, RedirectConflict.None, cancellation), cancellation);
        await tar.AddAsync(
            "old-permalinks.csv",
            file => WriteAsync(file, RedirectConflict.Possible, cancellation),
            cancellation
        );
    }

    public ValueTask DisposeAsync() => rows.DisposeAsync();

    private async Task WriteAsync(Stream file, RedirectConflict conflict, CancellationToken cancellation)
    {
        rows.BaseStream.Position = 0;
        using var reader = new StreamReader(rows.BaseStream, leaveOpen: true);
        await using var writer = new StreamWriter(file, leaveOpen: true);
        await writer.WriteAsync(Header);
        while (await reader.ReadLineAsync(cancellation) is { } line)
        {
            var cells = line.Replace("\"", "%22", StringComparison.Ordinal).Split('\t');
            var target = cells[1].Contains(',') ? $"\"{cells[1]}\"" : cells[1];
            if (Paths.FindConflict(cells[0], cells[1]) == conflict)
                await writer.WriteAsync($"\"{cells[0]}\",{target},0,{cells[2]}\r\n");
        }
    }
}
