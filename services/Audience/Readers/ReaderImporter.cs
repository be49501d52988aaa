using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Site;
using Broadsheet.Site.Newsletters;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Readers;

/// <summary>Adds the readers of a list to a newsletter. It sends nothing, and can be repeated.</summary>
internal sealed class ReaderImporter(DocumentCollection<Reader> readers, IOptions<SiteOptions> site, TimeProvider time)
{
    private const int BatchSize = 250;

    // The newsroom waits 25 s for the report.
    private static readonly TimeSpan TimeLimit = TimeSpan.FromSeconds(15);

    public async Task<Result<ReaderImportReport>> ImportAsync(
        byte[] file,
        string newsletterId,
        bool isDryRun,
        CancellationToken cancellation
    )
    {
        var started = time.GetTimestamp();
        if (site.Value.FindNewsletter(newsletterId) is not { } newsletter)
            return new Problem("There is no such newsletter. Create it first.", StatusCodes.Status404NotFound);
        var read = ReaderCsv.Read(TextFile.Decode(file, site.Value.Language));
        if (read.Value is not { } list)
            return read.Problem!;
        var report = new ReaderImportReport
        {
            ConsentColumns = list.ConsentColumns,
            Rejected = list.Rejected,
            Remaining = list.Entries.Count,
        };
        foreach (var batch in list.Entries.Chunk(BatchSize).TakeWhile(_ => time.GetElapsedTime(started) < TimeLimit))
        {
            var ids = batch.Select(entry => Reader.DeriveId(entry.Key)).ToList();
            var stored = await readers.ListAsync(new(Reader.ById.In(ids)), cancellation);
            var known = stored.ToDictionary(reader => reader.Id);
            var results = await Task.WhenAll(
                batch.Zip(ids, (entry, id) => ImportOneAsync(known.GetValueOrDefault(id), entry.Key, entry.Value))
            );
            report = report with
            {
                Added = report.Added + results.Count(result => result is (false, true)),
                Unchanged = report.Unchanged + results.Count(result => result is (true, true)),
                OptedOut = report.OptedOut + results.Count(result => !result.Gets),
                Remaining = report.Remaining - batch.Length,
            };
        }
        return report;

        async Task<(bool Got, bool Gets)> ImportOneAsync(Reader? before, string email, bool consents)
        {
            var after = Decide(before, email, consents, newsletter);
            if (!isDryRun && !ReferenceEquals(after, before))
                after = (
                    await readers.UpsertAsync(after.Id, now => Decide(now, email, consents, newsletter), cancellation)
                )!;
            return (before?.Gets(newsletter.Id) == true, after.Gets(newsletter.Id));
        }
    }

    // A reader's own word on this site counts more than any list.
    public Reader Decide(Reader? known, string email, bool consents, NewsletterOptions newsletter)
    {
        var now = time.Now();
        var reader = known ?? Reader.Create(email, site.Value.GetEditionLanguage(newsletter.Language), now);
        if (!consents && known is null)
            return reader.Erase(now);
        if (!consents && reader is { MemberId: not null, Consents: [] })
            return reader with { Consents = [new(now, ConsentOrigin.Import, [], null)], Changed = now };
        if (!consents)
            return reader.Consents.All(consent => consent.Origin == ConsentOrigin.Import)
                ? reader.Choose(reader.ListNewsletters().Except([newsletter.Id]), ConsentOrigin.Import, now)
                : reader;
        // An account alone says nothing about newsletters.
        var hasLeft =
            known is not (null or { MemberId: not null, Consents: [] })
            && (!known.Gets(null) || known.Consents.Any(consent => consent.Newsletters.Contains(newsletter.Id)));
        return hasLeft
            ? reader
            : reader.Choose([.. reader.ListNewsletters(), newsletter.Id], ConsentOrigin.Import, now);
    }
}
