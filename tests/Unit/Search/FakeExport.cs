using System.Collections.Concurrent;
using System.IO.Pipelines;
using System.Net;
using System.Text;
using System.Text.Json;
using Broadsheet.Contracts;

namespace Broadsheet.Tests.Unit.Search;

/// <summary>Storage's export. Its cursor is the number of articles before it.</summary>
internal sealed class FakeExport : HttpMessageHandler
{
    public static readonly DateTimeOffset Noon = new(2026, 5, 3, 12, 0, 0, TimeSpan.Zero);

    private readonly ConcurrentQueue<string> queries = [];

    public IReadOnlyList<Article> Articles { get; set; } = [];

    public bool IsDown { get; set; }

    /// <summary>A read of everything waits for this task after its first article.</summary>
    public Task Pause { get; set; } = Task.CompletedTask;

    public IReadOnlyList<string> Queries => [.. queries];

    /// <summary>The queries that read everything, or resumed such a read.</summary>
    public IReadOnlyList<string> FullReads =>
        [.. queries.Where(query => query.StartsWith("?cursor=", StringComparison.Ordinal))];

    protected override Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        if (IsDown)
            return Task.FromException<HttpResponseMessage>(new HttpRequestException("down"));
        var (query, articles, body) = (request.RequestUri!.Query, Articles, new Pipe());
        queries.Enqueue(query);
        _ = WriteAsync(
            body.Writer,
            articles,
            query.Split("?cursor=") is [_, var cursor] ? int.Parse("0" + cursor, null) : null
        );
        var response = new HttpResponseMessage(HttpStatusCode.OK)
        {
            Content = new StreamContent(body.Reader.AsStream()),
        };
        response.Headers.Add("As-Of", Noon.ToString("O"));
        response.Headers.Add("Total-Count", $"{articles.Count}");
        return Task.FromResult(response);
    }

    private async Task WriteAsync(PipeWriter body, IReadOnlyList<Article> articles, int? cursor)
    {
        foreach (var (place, article) in articles.Index().Skip(cursor ?? 0))
        {
            var line = JsonSerializer.Serialize(
                new ArticlePublished { Article = article, StoredAt = Noon },
                JsonDefaults.Options
            );
            await body.WriteAsync(Encoding.UTF8.GetBytes(line + (cursor is null ? "\n" : $"\n\"{place + 1}\"\n")));
            if (cursor is not null && place == 0)
                await Pause;
        }
        await body.CompleteAsync();
    }
}
