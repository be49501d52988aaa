using System.Text.Json.Nodes;
using Broadsheet.Content.Articles;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Modules;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Intake.Api;
using Broadsheet.Ingestion.Intake.Files;
using Broadsheet.Publication.Fronts;
using Broadsheet.Site;
using Broadsheet.Text.Json;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Intake;

/// <inheritdoc cref="IIntake"/>
internal sealed class IntakeProgress(
    PendingWrites pending,
    IAcceptanceStore acceptances,
    IServiceProvider services,
    DataFolder data,
    IOptions<IngestionOptions> options,
    IOptions<SiteOptions> site
) : IIntake
{
    private readonly Lazy<string[]> samples = new(
        () => ReadIds(options.Value, site.Value),
        LazyThreadSafetyMode.PublicationOnly
    );

    public Task RemoveSampleBlocksAsync(CancellationToken cancellation) =>
        services.GetRequiredService<SampleFront>().RemoveAsync(cancellation);

    public Task<bool> WaitForArticleAsync(string id, CancellationToken cancellation) =>
        pending.WaitForArticleAsync(id, cancellation);

    // Resolved late, because Storage's client needs this class.
    public Task<Problem?> CheckSectionAsync(string id, string sections, CancellationToken cancellation) =>
        SectionFilter.CheckArticleAsync(services, id, sections, cancellation);

    public async Task<DateTimeOffset?> FindVisibleTimeAsync(string id, int version, CancellationToken cancellation) =>
        (await acceptances.FindAsync(id, cancellation))?.Visible is { } step && step.Version >= version
            ? step.At
            : null;

    public Task<IReadOnlySet<Guid>> FilterWaitingAsync(IReadOnlyList<Guid> ids, CancellationToken cancellation) =>
        acceptances.FilterWaitingAsync(ids, cancellation);

    public Task DropAsync(Guid id, CancellationToken cancellation) => acceptances.RemoveAsync(id, cancellation);

    public async Task RecordErasureAsync(ArticleState tombstone)
    {
        var receipt = new ArticleStored
        {
            ReceiptId = Guid.Empty,
            ArticleId = tombstone.Article.Id,
            Version = tombstone.Article.Version,
            Path = tombstone.Article.Path!,
            StoredAt = tombstone.Stored,
        };
        await acceptances.RecordAsync(receipt, CancellationToken.None);
        if (!tombstone.Article.IsExpired())
            await acceptances.Journal.NoteRemovalAsync(IngestionBackup.ReceiptsPart, CancellationToken.None);
    }

    public IReadOnlyList<string>? ListSamples(bool isRemoval)
    {
        if (!isRemoval)
            return samples.Value;
        var unfinished = data.GetFilePath(SampleLoader.UnfinishedFile);
        if (File.Exists(unfinished) && options.Value.Samples is { Length: > 0 })
            return null;
        File.Delete(unfinished);
        return samples.Value;
    }

    // The setting is often gone by now, so the program's own samples always count.
    private static string[] ReadIds(IngestionOptions options, SiteOptions site) =>
        [
            .. new[] { "samples", options.Samples }
                .Where(folder => folder is { Length: > 0 })
                .Select(folder => Path.Combine(AppContext.BaseDirectory, folder!))
                .Where(Directory.Exists)
                .SelectMany(folder => Directory.EnumerateFiles(folder, "*.json"))
                .Select(path => JsonInput.Parse<JsonObject>(File.ReadAllBytes(path)).Value?["guid"]?.ToString())
                .Where(guid => !string.IsNullOrWhiteSpace(guid))
                .Select(guid => ArticleIdentity.GetId(ClientDefaults.Create(site, null).Key, guid, null, "", ""))
                .Distinct(),
        ];
}
