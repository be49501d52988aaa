using Broadsheet.Audience.Readers;
using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Site;
using Broadsheet.Site.Newsletters;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Lists;

/// <summary>Records what a list says about readers. It sends nothing, and can be repeated.</summary>
internal sealed class ReaderImporter(
    DocumentCollection<Reader> readers,
    ReaderStore store,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    private const int BatchSize = 250;

    // The newsroom waits 25 s for the report.
    private static readonly TimeSpan TimeLimit = TimeSpan.FromSeconds(15);

    public async Task<Result<ReaderImportReport>> ImportAsync(ReaderImportOrder order, CancellationToken cancellation)
    {
        var started = time.GetTimestamp();
        if (site.Value.FindNewsletter(order.Newsletter) is not { } newsletter)
            return new Problem("There is no such newsletter. Create it first.", StatusCodes.Status404NotFound)
                .WithCode("unknownChoice")
                .At("newsletter");
        var csv = ReaderCsv.Read(TextFile.Decode(order.File, site.Value.Language));
        if (!csv.Ok)
            return csv.Problem;
        var list = new ListReader(csv.Value, order.Mapping, newsletter.Id, time.Now());
        var columns = list.DescribeColumns();
        var overruled = new List<string>();
        var report = new ReaderImportReport
        {
            Columns = columns,
            ConsentColumns =
            [
                .. columns
                    .Where(column => column.Role is >= ColumnRole.Status and not ColumnRole.OptInTime)
                    .Select(column => column.Name),
            ],
            FileStatus = list.FileStatus,
            DoubtfulColumns = list.ListDoubtfulColumns(),
            UnclearTimes = list.UnclearTimes,
            Rejected = list.Rejected,
            Overruled = overruled,
            NeedsFileStatus = list.NeedsFileStatus,
        };
        if (report.HasQuestions())
            return report;
        report = report with { Remaining = list.Entries.Count };
        foreach (
            var batch in list.Entries.Values.Chunk(BatchSize).TakeWhile(_ => time.GetElapsedTime(started) < TimeLimit)
        )
        foreach (var change in await ApplyAsync(batch, newsletter.Language, order.IsDryRun, cancellation))
        {
            report = Count(report, change, newsletter.Id) with { Remaining = report.Remaining - 1 };
            var saysNo =
                change.Entry.Suppression is not null || change.Entry.Choices.Any(choice => !choice.IsSubscribed);
            if (saysNo && change.After?.Gets(newsletter.Id) == true)
                overruled.Add(change.Entry.Email);
        }
        return report;
    }

    /// <summary>Records entries with different addresses.</summary>
    public async Task<Change[]> ApplyAsync(
        IReadOnlyList<ReaderEntry> entries,
        string? language,
        bool isDryRun,
        CancellationToken cancellation
    )
    {
        var edition = site.Value.GetEditionLanguage(language);
        var ids = entries.Select(entry => Reader.DeriveId(entry.Email)).ToList();
        var stored = (await readers.ListAsync(new(Reader.ById.In(ids)), cancellation)).ToDictionary(reader =>
            reader.Id
        );
        return await Task.WhenAll(entries.Zip(ids, ApplyOneAsync));

        async Task<Change> ApplyOneAsync(ReaderEntry entry, string id)
        {
            var before = stored.GetValueOrDefault(id);
            var after = entry.Apply(before, edition, time.Now());
            if (!isDryRun && !ReferenceEquals(after, before))
                after = await readers.UpsertAsync(id, known => entry.Apply(known, edition, time.Now()), cancellation);
            if (!isDryRun)
                await ForwardOptOutsAsync(entry, before);
            return new(entry, before, after);
        }
    }

    // Another system may know a reader only by an earlier address.
    private async Task ForwardOptOutsAsync(ReaderEntry entry, Reader? former)
    {
        var optOuts = entry.Choices.Where(choice => !choice.IsSubscribed).ToList();
        if (optOuts is not [] && await store.FindSuccessorAsync(former) is { } successor)
            await readers.ChangeAsync(successor.Id, known => known.Choose(optOuts, time.Now()), default);
    }

    private static ReaderImportReport Count(ReaderImportReport report, Change change, string newsletter)
    {
        var got = change.Before?.Gets(newsletter) == true;
        if (change.After?.Gets(newsletter) == true)
            return got ? report with { Unchanged = report.Unchanged + 1 } : report with { Added = report.Added + 1 };
        if (got)
            report = report with { Removed = report.Removed + 1 };
        if (change.After?.Suppression is not null)
            return report with { Suppressed = report.Suppressed + 1 };
        return change.Entry.Choices is []
            ? report with
            {
                Unconfirmed = report.Unconfirmed + 1,
            }
            : report with
            {
                OptedOut = report.OptedOut + 1,
            };
    }

    /// <summary>The effect of an entry on its reader.</summary>
    internal sealed record Change(ReaderEntry Entry, Reader? Before, Reader? After);
}
