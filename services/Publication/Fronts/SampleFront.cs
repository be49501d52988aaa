using Broadsheet.Contracts;
using Broadsheet.Site.Fronts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Publication.Fronts;

/// <summary>The blocks on the home page of the sample site.</summary>
internal sealed class SampleFront(DocumentCollection<FrontDocument> documents, FrontStore store)
{
    private static readonly string Id = FrontId.ForHome("");

    private static readonly FrontBlock[] Blocks =
    [
        new()
        {
            Source = BlockSource.Kind,
            Name = "video",
            Layout = "strip",
        },
        new()
        {
            Source = BlockSource.Kind,
            Name = "opinion",
            Layout = "opinion",
        },
        new()
        {
            Source = BlockSource.Section,
            Name = "news",
            Layout = "feature",
        },
        new()
        {
            Source = BlockSource.Section,
            Name = "culture",
            Layout = "columns",
        },
        new()
        {
            Source = BlockSource.Section,
            Name = "science",
            Layout = "columns",
        },
        new()
        {
            Source = BlockSource.Section,
            Name = "business",
            Layout = "columns",
        },
        new()
        {
            Source = BlockSource.Section,
            Name = "sport",
            Layout = "columns",
        },
        new()
        {
            Source = BlockSource.Latest,
            Count = FrontBlock.MaxCount,
            Layout = "lines",
        },
    ];

    /// <summary>The front keeps version 1, which programs expect of one that nobody has changed.</summary>
    public async Task AddAsync(DateTimeOffset now, CancellationToken cancellation)
    {
        var launch = new FrontLaunch(0, now, StoredSample.Maker, []) { Blocks = Blocks };
        await documents.UpsertAsync(
            Id,
            known => known ?? new(Id) { Blocks = Blocks, Launches = [launch] },
            cancellation
        );
        await store.ReadAsync(Id, cancellation);
    }

    /// <summary>Makes the page automatic again, unless somebody has arranged its blocks.</summary>
    public async Task RemoveAsync(CancellationToken cancellation)
    {
        var front = await store.ReadAsync(Id, cancellation);
        if (!front.Blocks.SequenceEqual(Blocks) || front.ListBlocks().Except(Blocks).Any())
            return;
        if (front.Version == 1)
            await store.RemoveAsync(Id);
        else
#pragma warning disable BS0001 // A front that somebody has changed meanwhile stays as it is.
            await store.ChangeAsync(
                Id,
                front.Version,
                StoredSample.Maker,
                known => known.RewriteBlocks(_ => null),
                cancellation
            );
#pragma warning restore BS0001
    }
}
