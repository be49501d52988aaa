using System.Buffers;
using System.IO.Pipelines;
using System.Runtime.CompilerServices;
using System.Text.Json;
using Broadsheet.Api;
using Broadsheet.Contracts;
using Broadsheet.Formats;
using Broadsheet.Formats.Articles;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Intake.Articles;
using Broadsheet.Site;
using Microsoft.Extensions.Options;
using Microsoft.Net.Http.Headers;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>
/// Accepts many articles in one request, one on each line (<c>application/x-ndjson</c>). The answer has a line for
/// each. A bad line is answered with its problem and does not stop the others. An article is stored once its line is
/// answered with 202, even if the request breaks off later.
/// </summary>
internal static class ArticleLinesApi
{
    private const int MaxLines = 10_000;

    // After this many lines that take too long to read, the whole request is refused.
    private const int MaxOverruns = 5;

    private static readonly Problem TooManyLines = new(
        $"A request has at most {MaxLines:N0} lines; send this one and those after it in another.",
        StatusCodes.Status413PayloadTooLarge
    );
    private static readonly Problem TooSlow = new(
        $"{MaxOverruns} lines took too long to be read; "
            + "send this one and those after it in another request, without such lines.",
        StatusCodes.Status422UnprocessableEntity
    );
    private static readonly Problem LineTooLong = new(
        $"The line is longer than {ArticleFile.MaxBytes / 1_000_000} MB. "
            + "Pictures and videos belong in by their address.",
        StatusCodes.Status413PayloadTooLarge
    );
    private static readonly Problem Incomplete = new(
        "The body ended before it was complete; send this line and those after it in another request."
    );

    /// <summary>Whether the body of a request is JSON lines.</summary>
    public static bool IsLinesRequest(HttpRequest request) =>
        MediaTypeHeaderValue.TryParse(request.ContentType, out var type)
        && type.MediaType.Value?.ToLowerInvariant()
            is ArticleFile.LinesMediaType
                or "application/ndjson"
                or "application/jsonl";

    /// <summary>Accepts the lines of a request, and answers each with a line.</summary>
    public static async Task<IResult> AcceptLinesAsync(
        HttpRequest request,
        ArticleIntake intake,
        IAcceptanceStore store,
        IOptions<SiteOptions> site,
        IOptions<IngestionOptions> options,
        TimeProvider time
    )
    {
        var cancellation = request.HttpContext.RequestAborted;
        // Each line is another article, so a version of one means nothing.
        if (request.Headers.IfMatch.Count + request.Headers.IfNoneMatch.Count > 0)
            return EntityVersion
                .DescribeUnevaluated(request.Headers.IfMatch.Count > 0 ? HeaderNames.IfMatch : HeaderNames.IfNoneMatch)
                .ToHttpResult();
        var by = RequestActor.GetName(request);
        var answers = new List<ArticleLineResult>();
        var batch = new ArticleLineBatch(
            intake,
            store,
            request.HttpContext.RequestServices.GetRequiredService<ArticlePreviewer>(),
            site.Value,
            time
        );
        var (number, overruns) = (0, 0);
        try
        {
            await foreach (var line in ReadLinesAsync(request.BodyReader, cancellation))
            {
                number++;
                if (number > MaxLines)
                {
                    answers.Add(Refuse(number, TooManyLines));
                    break;
                }
                if (line is { Length: 0 })
                    continue;
                if (overruns == MaxOverruns)
                {
                    answers.Add(Refuse(number, TooSlow));
                    break;
                }
                var ignored = new List<string>();
                var parsed = line is null ? LineTooLong : Parse(request, line, site.Value.TimeZone, ignored);
                var article = parsed.Then(sent =>
                    PendingArticleFactory.Create(
                        sent,
                        by,
                        RequestActor.GetPolicy(request),
                        site.Value,
                        options.Value,
                        time.Now()
                    )
                );
                overruns += article.Problem is { IsOverBudget: true } ? 1 : 0;
                if (article.Ok)
                    await batch.AddAsync(
                        number,
                        article.Value.LimitTo(RequestActor.GetSections(request)).MarkImport(request),
                        ignored is [] ? null : ignored,
                        cancellation
                    );
                else
                    answers.Add(Refuse(number, article.Problem));
                // Of an array that spans the lines, only the last entry would be accepted.
                if (number == 1 && line is [(byte)'[', ..] and not [.., (byte)']'])
                    break;
            }
            // A connection with unread bytes would be reset after a few seconds, and the answer lost with it.
            await DrainBodyAsync(request.BodyReader, cancellation);
        }
        catch (Exception exception) when (LimitedBody.GetAbortStatus(exception) is { } status)
        {
            // The complete lines are still accepted, and answered if the client is still connected.
            answers.Add(Refuse(number + 1, Incomplete with { Status = status }));
        }
        answers.AddRange(await batch.CompleteAsync(cancellation));
        return answers.Count > 0
            ? new LinesResult(answers)
            : new Problem("The body is empty. Send an article as one line of JSON each.").ToHttpResult();
    }

    private static Result<ArticleRequest> Parse(
        HttpRequest request,
        byte[] line,
        string? timeZone,
        List<string> ignored
    )
    {
        var parsed = ArticleRequest.Parse(line, timeZone, ignored);
        if (!parsed.Ok || !UnknownFields.IsStrict(request))
            return parsed;
        return UnknownFields.RejectIfStrict(request, [.. ignored, .. ArticleStatement.ListCut(parsed.Value)]) ?? parsed;
    }

    private static ArticleLineResult Refuse(int line, Problem problem) =>
        new(line, problem.Status)
        {
            Detail = problem.Detail,
            Code = problem.Code,
            Field = problem.Field ?? ProblemFields.FindField(problem.Detail),
        };

    /// <summary>The lines of a body without line breaks. A line that is too long is null.</summary>
    internal static async IAsyncEnumerable<byte[]?> ReadLinesAsync(
        PipeReader body,
        [EnumeratorCancellation] CancellationToken cancellation
    )
    {
        // Skips the part of the buffer that was searched for a line break before.
        var (tooLong, searched) = (false, 0L);
        while (true)
        {
            var read = await body.ReadAsync(cancellation);
            var (buffer, isSearched) = (read.Buffer, false);
            try
            {
                while (buffer.Slice(searched).PositionOf((byte)'\n') is { } end)
                {
                    var found = buffer.Slice(0, end);
                    var line = tooLong || found.Length > ArticleFile.MaxBytes ? null : Trimmed(found);
                    (tooLong, searched, buffer) = (false, 0, buffer.Slice(buffer.GetPosition(1, end)));
                    yield return line;
                }
                isSearched = true;
                if (buffer.Length > ArticleFile.MaxBytes)
                    (tooLong, buffer) = (true, buffer.Slice(buffer.End));
                searched = buffer.Length;
                if (read.IsCompleted)
                {
                    if (tooLong || buffer.Length > 0)
                        yield return tooLong ? null : Trimmed(buffer);
                    buffer = buffer.Slice(buffer.End);
                    yield break;
                }
            }
            finally
            {
                // This must also run if the caller stops early. Otherwise the connection cannot be used for another
                // request.
                body.AdvanceTo(buffer.Start, isSearched ? buffer.End : buffer.Start);
            }
        }
    }

    private static async Task DrainBodyAsync(PipeReader body, CancellationToken cancellation)
    {
        while (true)
        {
            var read = await body.ReadAsync(cancellation);
            body.AdvanceTo(read.Buffer.End);
            if (read.IsCompleted)
                return;
        }
    }

    private static byte[] Trimmed(ReadOnlySequence<byte> line) => line.ToArray().AsSpan().Trim(" \t\r"u8).ToArray();

    // The answer starts after the whole request is read. A client that sends everything before it reads would otherwise
    // block.
    private sealed class LinesResult(List<ArticleLineResult> answers) : IResult
    {
        public async Task ExecuteAsync(HttpContext httpContext)
        {
            // Written at once, because each write becomes a packet of its own, here and at the gateway.
            var lines = new ArrayBufferWriter<byte>();
            foreach (var answer in answers.OrderBy(answer => answer.Line))
            {
                lines.Write(JsonSerializer.SerializeToUtf8Bytes(answer, JsonDefaults.Options));
                lines.Write("\n"u8);
            }
            httpContext.Response.ContentType = ArticleFile.LinesMediaType;
            httpContext.Response.ContentLength = lines.WrittenCount;
            await httpContext.Response.Body.WriteAsync(lines.WrittenMemory, httpContext.RequestAborted);
        }
    }
}
