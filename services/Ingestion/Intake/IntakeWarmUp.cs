using Broadsheet.Contracts;
using Broadsheet.Formats.Pages;
using Broadsheet.Formats.SavedText;
using Broadsheet.Ingestion.Intake.Articles;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Intake;

/// <summary>
/// Reads an example page soon after the start, so that the code is compiled before the first article comes. That takes
/// a second of processor time. It waits a little, so that it does not slow down the first readers.
/// </summary>
internal sealed class IntakeWarmUp(
    IOptions<SiteOptions> site,
    IOptions<IngestionOptions> options,
    IHostApplicationLifetime host,
    TimeProvider time
) : BackgroundService
{
    private static readonly TimeSpan After = TimeSpan.FromSeconds(2);

    private const string Page = """
        News › World

        The first page of the day is read twice, and nobody sees the first reading

        A reader reads a page, 3 March 2026. (Photo by Nobody)

        “It goes faster the second time,” said the reader at www.reader.example on Tuesday, and it did.

        SHARE THIS ARTICLE
        """;

    protected override async Task ExecuteAsync(CancellationToken stopping)
    {
        var started = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var registration = host.ApplicationStarted.Register(started.SetResult);
        await started.Task.WaitAsync(stopping);
        await Task.Delay(After, time, stopping);
#pragma warning disable BS0001 // Only the compilation counts.
        _ = SavedTextReader
            .Read(Page)
            .Then(draft => PendingArticleFactory.Create(draft, site.Value, options.Value, time.Now()));
#pragma warning restore BS0001
#pragma warning disable BS0001 // Only the compilation counts.
        _ = HtmlPageReader.Read(
            "<html><body><article><h1>First</h1><p>It goes faster the second time, and it did.</p></article></body></html>",
            address: null
        );
#pragma warning restore BS0001
    }
}
