using System.Collections.Concurrent;
using System.Net;
using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Formats;
using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Articles;
using Broadsheet.Text.Json;

namespace Broadsheet.Commands;

/// <summary>Sends files to a site's API, and repeats this while the site does not answer.</summary>
internal sealed class ImportSender(HttpClient client, TimeProvider time, Action<string> report)
{
    private const int AtOnce = 8;
    private const int MaxLines = 500;
    private const int MaxBytes = 8_000_000;

    // A file of lines is read as a whole.
    private const int LargestLines = 200_000_000;

    // Together these pauses are longer than a restart. Afterwards the command fails, and the operator can run it again.
    private static readonly TimeSpan[] Pauses =
    [
        .. new[] { 1, 2, 4, 8, 15, 30, 30, 30 }.Select(seconds => TimeSpan.FromSeconds(seconds)),
    ];

    // By article id, because several files can be versions of one item.
    private readonly ConcurrentDictionary<string, string> unpublished = new();

    /// <summary>A line for each kind of accepted item that was not published, with the page that lists them.</summary>
    public IEnumerable<string> DescribeUnpublished() =>
        unpublished
            .Values.CountBy(state => state == "rejected")
            .OrderBy(group => group.Key)
            .Select(group =>
                $"Not published: {Output.Count(group.Value, "item")} "
                + (
                    group.Key
                        ? $"rejected in review before: see {new Uri(client.BaseAddress!, "/ops/review?state=rejected")}"
                        : $"sent to review: see {new Uri(client.BaseAddress!, "/ops/review")}"
                )
            );

    /// <summary>Sends files. Returns for each the reason why it was refused, or null if it was accepted.</summary>
    public async Task<IReadOnlyDictionary<string, string?>> SendAsync(
        IReadOnlyList<string> files,
        CancellationToken cancellation
    )
    {
        var results = new ConcurrentDictionary<string, string?>();
        var documents = new List<(string File, byte[] Content)>();
        var lines = new List<(string File, byte[] Line)>();
        foreach (var file in files)
        {
            var largest = IsLinesFile(file) ? LargestLines : ArticleFile.MaxBytes;
            if (new FileInfo(file).Length is var length && length > largest)
            {
                results[file] = $"The file has {length:N0} bytes; files of at most {largest:N0} are read. Split it.";
                continue;
            }
            var content = await File.ReadAllBytesAsync(file, cancellation);
            if (content.Length == 0)
                results[file] = "The file is empty.";
            else if (IsLinesFile(file))
                results[file] = await SendLinesAsync(file, content, cancellation);
            else if (ArticleFile.GetMediaType(file) == "application/json" && ArticleFile.IsArticleJson(content))
            {
                if (ToSingleLine(content) is { } line)
                    lines.Add((file, line));
                else
                    results[file] = JsonInput.Parse<ArticleRequest>(content).Problem?.Detail
                        ?? "The file is no JSON object.";
            }
            else
                documents.Add((file, content));
        }
        await Parallel.ForEachAsync(
            ApMediaPairs.Join(documents),
            new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = cancellation },
            async (document, stopping) =>
            {
                var reason = await SendDocumentAsync(document.Path, document.Content, stopping);
                foreach (var file in document.TextPaths.Append(document.Path))
                    results[file] = reason;
            }
        );
        foreach (var part in SplitIntoParts(lines, line => line.Line.Length))
        foreach (var (line, reason) in await SendPartAsync(part, cancellation))
            results[part[line - 1].File] = reason;
        return results;
    }

    private static bool IsLinesFile(string file) => ArticleFile.GetMediaType(file) == ArticleFile.LinesMediaType;

    // The good lines of a file are accepted. The reason lists the others.
    private async Task<string?> SendLinesAsync(string file, byte[] content, CancellationToken cancellation)
    {
        var lines = new List<(int Number, byte[] Line)>();
        foreach (var range in content.AsSpan().Split((byte)'\n'))
            lines.Add((lines.Count + 1, content[range]));
        var reasons = new List<string>();
        foreach (
            var part in SplitIntoParts(lines.Where(line => line.Line.AsSpan().Trim(" \t\r"u8).Length > 0), line =>
                line.Line.Length
            )
        )
        {
            var named = part.ConvertAll(line => ($"{file}, line {line.Number}", line.Line));
            foreach (var (line, reason) in await SendPartAsync(named, cancellation))
                if (reason is not null)
                    reasons.Add($"Line {part[line - 1].Number}: {reason}");
        }
        return reasons.Count == 0 ? null : string.Join('\n', reasons);
    }

    private async Task<IEnumerable<(int Line, string? Reason)>> SendPartAsync(
        List<(string Name, byte[] Line)> lines,
        CancellationToken cancellation
    )
    {
        var content = new MemoryStream();
        foreach (var (_, line) in lines)
        {
            content.Write(line);
            content.WriteByte((byte)'\n');
        }
        var (status, text) = await PostAsync(
            "/api/articles?import=true",
            ArticleFile.LinesMediaType,
            content.ToArray(),
            cancellation
        );
        if (status != HttpStatusCode.OK)
            return lines.Select((_, index) => (index + 1, (string?)GetDetail(status, text)));
        var results = text.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => JsonSerializer.Deserialize<ArticleLineResult>(line, JsonDefaults.Options)!)
            .ToList();
        foreach (var result in results)
            if (result is { Id: { } id, State: { } state })
            {
                unpublished[id] = state;
                report($"{lines[result.Line - 1].Name}: {result.Notice}");
            }
        return results
            .Select(result =>
                (
                    result.Line,
                    result.Status == (int)HttpStatusCode.Accepted
                        ? null
                        : result.Detail ?? $"It was answered {result.Status}."
                )
            )
            .ToList();
    }

    private async Task<string?> SendDocumentAsync(string file, byte[] content, CancellationToken cancellation)
    {
        var mediaType = ArticleFile.GetMediaType(file) ?? "application/octet-stream";
        var (status, text) = await PostAsync("/api/documents?import=true", mediaType, content, cancellation);
        if (status != HttpStatusCode.Accepted)
            return GetDetail(status, text);
        var response = JsonNode.Parse(text)!;
        foreach (var article in response["articles"]?.AsArray() ?? [])
            if ((string?)article!["state"] is { } state)
                unpublished[(string)article["id"]!] = state;
        foreach (var notice in (response["dropped"]?.AsArray() ?? []).Append(response["notice"]).OfType<JsonNode>())
            report($"{file}: {notice}");
        return null;
    }

    private async Task<(HttpStatusCode Status, string Text)> PostAsync(
        string path,
        string mediaType,
        byte[] body,
        CancellationToken cancellation
    )
    {
        for (var attempt = 0; ; attempt++)
        {
            string problem;
            try
            {
                using var content = new ByteArrayContent(body)
                {
                    Headers = { ContentType = new MediaTypeHeaderValue(mediaType) },
                };
                using var response = await client.PostAsync(path, content, cancellation);
                var text = await response.Content.ReadAsStringAsync(cancellation);
                if (
                    response.StatusCode
                    is HttpStatusCode.Unauthorized
                        or HttpStatusCode.NotFound
                        or HttpStatusCode.MisdirectedRequest
                )
                    throw new CommandException(GetDetail(response.StatusCode, text));
                if ((int)response.StatusCode < 500 && response.StatusCode != HttpStatusCode.TooManyRequests)
                    return (response.StatusCode, text);
                problem = GetDetail(response.StatusCode, text);
            }
            catch (Exception exception)
                when (exception is HttpRequestException or IOException or TaskCanceledException
                    && !cancellation.IsCancellationRequested
                )
            {
                problem = exception.Message;
            }
            if (attempt == Pauses.Length)
                throw new CommandException(
                    $"{client.BaseAddress} does not take articles: {problem} Run the same command again, and it "
                        + "goes on where it stopped."
                );
            await Task.Delay(Pauses[attempt], time, cancellation);
        }
    }

    private static string GetDetail(HttpStatusCode status, string text)
    {
        try
        {
            if (JsonNode.Parse(text)?["detail"]?.GetValue<string>() is { } detail)
                return detail;
        }
        catch (Exception exception) when (exception is JsonException or InvalidOperationException)
        {
            // The answer came from a proxy.
        }
        return $"The site answers {(int)status}.";
    }

    private static byte[]? ToSingleLine(byte[] json)
    {
        try
        {
            return JsonNode.Parse(json) is JsonObject article ? Encoding.UTF8.GetBytes(article.ToJsonString()) : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static IEnumerable<List<T>> SplitIntoParts<T>(IEnumerable<T> lines, Func<T, int> size)
    {
        var (part, bytes) = (new List<T>(), 0);
        foreach (var line in lines)
        {
            if (part.Count == MaxLines || (part.Count > 0 && bytes + size(line) > MaxBytes))
            {
                yield return part;
                (part, bytes) = ([], 0);
            }
            part.Add(line);
            bytes += size(line);
        }
        if (part.Count > 0)
            yield return part;
    }
}
