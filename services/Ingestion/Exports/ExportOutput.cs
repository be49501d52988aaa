using System.Globalization;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Site.Terms;

namespace Broadsheet.Ingestion.Exports;

/// <summary>
/// The files of an export that grow while it runs: the WXR files, the old URLs and the report. They wait on the disk,
/// so that memory does not grow with the site.
/// </summary>
internal sealed class ExportOutput : IAsyncDisposable
{
    private readonly ExportTar tar;
    private readonly SiteOptions site;
    private readonly long partBytes;
    private readonly Stream items;
    private readonly StreamWriter notes;
    private WxrPart part;
    private int partCount;

    public ExportOutput(ExportTar tar, SiteOptions site, long partBytes, SiteExportStatus status)
    {
        this.tar = tar;
        this.site = site;
        this.partBytes = partBytes;
        Status = status;
        items = tar.CreateTemporary();
        Redirects = new(tar);
        notes = new(tar.CreateTemporary());
        part = new(site, items);
    }

    public SiteExportStatus Status { get; set; }

    public ExportIds Ids { get; } = new();

    public ExportRedirects Redirects { get; }

    /// <summary>
    /// Adds a post with its attachments. They go into one file, which is a new one if they do not fit.
    /// </summary>
    public async Task AddAsync(IReadOnlyList<ExportItem> group, CancellationToken cancellation)
    {
        group = [.. group.Select(item => item.FileUrl is null ? Distinguish(item) : item)];
        while (!await part.TryAddAsync(group, partBytes, cancellation))
            await EndPartAsync(cancellation);
    }

    /// <summary>Adds a line about one article, page or file to the report.</summary>
    public Task NoteAsync(string subject, string text) => notes.WriteAsync($"- {subject}: {text}\n");

    /// <summary>Writes what is left. The report comes last, so an export that has one is complete.</summary>
    public async Task CompleteAsync(CancellationToken cancellation)
    {
        await EndPartAsync(cancellation);
        await Redirects.CompleteAsync(cancellation);
        await tar.AddAsync(SiteExportStatus.ReportName, WriteReportAsync, cancellation);

        async Task WriteReportAsync(Stream file)
        {
            var lines = await RewindAsync(notes);
            var summary = ExportReport.Summarize(site, Status, partCount, hasNotes: lines.Length > 0);
            await file.WriteAsync(Encoding.UTF8.GetBytes(summary), cancellation);
            await lines.CopyToAsync(file, cancellation);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await items.DisposeAsync();
        await Redirects.DisposeAsync();
        await notes.DisposeAsync();
    }

    private static async Task<Stream> RewindAsync(StreamWriter writer)
    {
        await writer.FlushAsync();
        writer.BaseStream.Position = 0;
        return writer.BaseStream;
    }

    // WordPress skips a post if it has one with the same title and date, so the second comes a second later.
    private ExportItem Distinguish(ExportItem post)
    {
        var time = post.Published;
        while (!Ids.Add($"{post.Type} {time.ToUnixTimeSeconds()} {NameKey.Create(post.Title)}"))
            time = time.AddSeconds(1);
        return post with { Published = time };
    }

    private async Task EndPartAsync(CancellationToken cancellation)
    {
        partCount++;
        var name = string.Create(CultureInfo.InvariantCulture, $"wordpress/part-{partCount:0000}.xml");
        await tar.AddAsync(name, file => part.WriteAsync(file, Status.Started, cancellation), cancellation);
        items.SetLength(0);
        part = new(site, items);
    }
}
