using System.Security.Cryptography;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Ingestion.Intake.Api;
using Broadsheet.Ingestion.Sources.Polling;
using Broadsheet.Ingestion.Sources.WebSub;
using Broadsheet.Stores.Documents;
using Broadsheet.Text;

namespace Broadsheet.Ingestion.Sources.Admin;

/// <summary>Adds, changes, polls and removes sources, for the API and the operators' pages.</summary>
internal sealed class SourceService(
    ISourceStore sources,
    DocumentCollection<Subscription> subscriptions,
    Discovery discovery,
    FeedPoller feed,
    PollWorker worker,
    ReviewDesk reviews,
    TimeProvider time
)
{
    /// <summary>The note that a source has lost its credentials because of a new address.</summary>
    public const string DroppedCredentials =
        "The user and password were dropped, because they were given for a URL with another scheme, host or port. Send them again to use them with the new URL.";

    /// <summary>All sources by name.</summary>
    public async Task<IReadOnlyList<SourceReport>> ListAsync(CancellationToken cancellation)
    {
        var hubs = (await subscriptions.ScanAsync(cancellation)).ToDictionary(subscription => subscription.Id);
        var notes = (await sources.ListNotesAsync(null, cancellation)).ToLookup(note => note.SourceId);
        return
        [
            .. (await sources.ListAsync(cancellation)).Select(source =>
                SourceReport.Create(source, hubs.GetValueOrDefault(source.Id), notes[source.Id], time.Now())
            ),
        ];
    }

    /// <summary>One source.</summary>
    public async Task<Result<SourceReport>> FindAsync(string id, CancellationToken cancellation) =>
        await sources.FindAsync(id, cancellation) is { } source
            ? await CreateReportAsync(source, cancellation)
            : SourceNotFound(id);

    /// <summary>Adds a source and polls it at once. If it has no name, its feed is searched first.</summary>
    public async Task<Result<SourceReport>> AddAsync(SourceSettings settings, CancellationToken cancellation)
    {
        string? note = null;
        if (string.IsNullOrWhiteSpace(settings.Name))
        {
            var found = await discovery.FindAsync(settings.Address, settings.Credentials, cancellation);
            if (!found.Ok)
                return found.Problem;
            var feedAddress = found.Value[0].Address;
            // The feed may be on another server than the address that was typed. The credentials are not for that
            // server.
            if (
                settings.Credentials is not null
                && !WebAddress.IsSameOrigin(Discovery.ParseAddress(settings.Address)!, new Uri(feedAddress))
            )
                (settings, note) = (settings with { Credentials = null }, DroppedCredentials);
            settings = settings with { Name = found.Value[0].Title, Address = feedAddress };
        }
        var valid = settings.Checked();
        if (!valid.Ok)
            return valid.Problem;
        var source = valid.Value.ApplyTo(
            new FeedSource
            {
                Id = GetId(valid.Value.Address!),
                Name = "",
                Address = "",
                State = new SourceState { NextPoll = time.Now() },
            }
        );
        var isAdded = await sources.AddAsync(source, cancellation);
        worker.Wake();
        return isAdded
            ? SourceReport.Create(source, null, [], time.Now()) with
            {
                Note = note,
            }
            : new Problem(
                $"This URL is a source already: PUT /api/sources/{source.Id} changes it.",
                StatusCodes.Status409Conflict
            )
                .WithCode("source.exists")
                .At("address");
    }

    /// <summary>Changes a source's settings.</summary>
    public async Task<Result<SourceReport>> ChangeAsync(
        string id,
        SourceSettings settings,
        CancellationToken cancellation
    )
    {
        var valid = settings.Checked();
        if (!valid.Ok)
            return valid.Problem;
        if (settings.Policy is { Length: > 0 } policy)
            await ChooseFirstPolicyAsync([id], policy, cancellation);
        // The validators of the last answer belong to the old settings. Without them, all items are read again.
        var dropsCredentials = false;
        var changed = await ChangeAsync(
            id,
            source =>
            {
                dropsCredentials = valid.Value.DropsCredentialsOf(source);
                return valid.Value.ApplyTo(source) with
                {
                    State = source.State with { ETag = null, LastModified = null, NextPoll = time.Now() },
                };
            },
            cancellation
        );
        return changed.Ok && dropsCredentials ? changed.Value with { Note = DroppedCredentials } : changed;
    }

    /// <summary>
    /// Gives a policy to those of some sources that have none, and releases the items that waited only for that.
    /// </summary>
    /// <returns>The number of released items.</returns>
    public async Task<int> ChooseFirstPolicyAsync(
        IReadOnlyCollection<string> ids,
        string policy,
        CancellationToken cancellation
    )
    {
        var chosen = (await sources.ListAsync(cancellation))
            .Where(source => source.Policy is null && ids.Contains(source.Id))
            .Select(source => source.Id)
            .ToHashSet();
        var publishes = policy != SourcePolicy.ReviewAll && chosen.Count > 0;
        // After a crash in the middle, the sources must still ask for the choice.
        var released = publishes ? await reviews.ReleaseFromSourcesAsync(chosen) : 0;
        foreach (var id in chosen)
            if (await sources.FindAsync(id, CancellationToken.None) is { } source)
                await sources.ReplaceAsync(source with { Policy = policy }, CancellationToken.None);
        // A poll may have brought more meanwhile.
        return publishes ? released + await reviews.ReleaseFromSourcesAsync(chosen) : 0;
    }

    /// <summary>Sets the days for which a source's items are kept; null for ever.</summary>
    public Task<Result<SourceReport>> SetRetentionAsync(string id, int? days, CancellationToken cancellation) =>
        ChangeAsync(id, source => source with { RetentionDays = days }, cancellation);

    /// <summary>Stops polling a source until it is resumed.</summary>
    public Task<Result<SourceReport>> PauseAsync(string id, CancellationToken cancellation) =>
        ChangeAsync(id, source => source with { Paused = true }, cancellation);

    /// <summary>Resumes a paused source and polls it at once.</summary>
    public Task<Result<SourceReport>> ResumeAsync(string id, CancellationToken cancellation) =>
        ChangeAsync(
            id,
            source =>
                source with
                {
                    Paused = false,
                    State = source.State with { GivenUp = null, Failures = 0, NextPoll = time.Now() },
                },
            cancellation
        );

    /// <summary>Polls a source now, even if it is paused.</summary>
    public async Task<Result<PollResult>> PollAsync(string id, CancellationToken cancellation) =>
        await sources.FindAsync(id, cancellation) is { } source
            ? await feed.PollAsync(source, cancellation)
            : SourceNotFound(id);

    /// <summary>Removes a source, but not its articles. Returns false if there is no such source.</summary>
    public async Task<bool> RemoveAsync(string id, CancellationToken cancellation)
    {
        // The hub's next delivery is answered with 410, which ends the subscription.
        await subscriptions.RemoveAsync(id, cancellation);
        return await sources.RemoveAsync(id, cancellation);
    }

    /// <summary>Sources as OPML.</summary>
    public async Task<string> ExportAsync(string title, CancellationToken cancellation) =>
        Opml.Write(title, await sources.ListAsync(cancellation), time.Now());

    /// <summary>Adds the new sources of an OPML document, all with one review policy or with none.</summary>
    public async Task<Result<ImportReport>> ImportAsync(byte[] document, string? policy, CancellationToken cancellation)
    {
        if (new SourcePolicy(policy).FindProblem() is { } unknown)
            return unknown;
        var read = Opml.Read(document);
        if (!read.Ok)
            return read.Problem;
        var (added, known, refused) = (0, 0, new List<string>());
        foreach (var settings in read.Value)
        {
            var source = await AddAsync(settings with { Policy = policy }, cancellation);
            if (source.Ok)
                added++;
            else if (source.Problem.Status == StatusCodes.Status409Conflict)
                known++;
            else
                refused.Add($"{PlainText.Truncate(settings.Name ?? "", 100)}: {source.Problem.Detail}");
        }
        return new ImportReport(added, known, refused);
    }

    /// <summary>The problem for an unknown source.</summary>
    public static Problem SourceNotFound(string id) =>
        new Problem(
            $"There is no source {PlainText.Truncate(id, 40)}. GET /api/sources lists them all.",
            StatusCodes.Status404NotFound
        ).WithCode("notFound");

    private async Task<Result<SourceReport>> ChangeAsync(
        string id,
        Func<FeedSource, FeedSource> change,
        CancellationToken cancellation
    )
    {
        if (await sources.FindAsync(id, cancellation) is not { } source)
            return SourceNotFound(id);
        var changed = NewerFields.Keep(source, change(source));
        var isReplaced = await sources.ReplaceAsync(changed, cancellation);
        worker.Wake();
        return isReplaced ? await CreateReportAsync(changed, cancellation) : SourceNotFound(id);
    }

    private async Task<SourceReport> CreateReportAsync(FeedSource source, CancellationToken cancellation) =>
        SourceReport.Create(
            source,
            await subscriptions.FindAsync(source.Id, cancellation),
            await sources.ListNotesAsync(source.Id, cancellation),
            time.Now()
        );

    private static string GetId(string address) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(address)))[..12];
}
