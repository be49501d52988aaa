using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text.Json;
using Broadsheet.Contracts;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Hosting.Followers;

/// <summary>One response of Storage's export.</summary>
public sealed class ExportReader(HttpResponseMessage response) : IDisposable
{
    private const int BatchSize = 200;

    /// <summary>Storage's time when the response began.</summary>
    public DateTimeOffset AsOf =>
        DateTimeOffset.Parse(response.Headers.GetValues("As-Of").Single(), CultureInfo.InvariantCulture);

    /// <summary>
    /// Number of Storage's articles. Null if no cursor was asked for, or if Storage is of an earlier release: that one
    /// ignores the cursor and sends everything.
    /// </summary>
    public int? Total =>
        response.Headers.TryGetValues("Total-Count", out var values)
            ? int.Parse(values.Single(), CultureInfo.InvariantCulture)
            : null;

    public static async Task<ExportReader> OpenAsync(
        IHttpClientFactory clients,
        QueryString query,
        CancellationToken cancellation
    ) =>
        new(
            (
                await clients
                    .CreateClient("storage")
                    .GetAsync("/articles/export" + query.Value, HttpCompletionOption.ResponseHeadersRead, cancellation)
            ).EnsureSuccessStatusCode()
        );

    /// <summary>The lines in batches, which may be empty. Each has the cursor that follows it, if any.</summary>
    public async IAsyncEnumerable<(IReadOnlyList<ArticlePublished> Lines, string? Cursor)> ReadBatchesAsync(
        [EnumeratorCancellation] CancellationToken cancellation
    )
    {
        var batch = new List<ArticlePublished>();
        using var lines = new StreamReader(await response.Content.ReadAsStreamAsync(cancellation));
        while (await lines.ReadLineAsync(cancellation) is { } line)
        {
            var cursor = line.StartsWith('"') ? JsonSerializer.Deserialize<string>(line) : null;
            if (cursor is null)
                batch.Add(
                    JsonSerializer.Deserialize<ArticlePublished>(line, JsonDefaults.Options)
                        ?? throw new JsonException("Storage's export has an empty line.")
                );
            if (cursor is null && batch.Count < BatchSize)
                continue;
            yield return (batch, cursor);
            batch = [];
        }
        yield return (batch, null);
    }

    public void Dispose() => response.Dispose();
}
