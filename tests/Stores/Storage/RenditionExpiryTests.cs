using Broadsheet.Contracts;
using Broadsheet.Search.Queries;
using Broadsheet.Storage;
using Broadsheet.Storage.Backup;
using Broadsheet.Storage.Media;
using Broadsheet.Stores;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Stores.Storage;

/// <summary>Unused renditions expire. <see cref="MediaStoreTests"/> has the deletion in each store.</summary>
public sealed class RenditionExpiryTests : IAsyncDisposable
{
    private readonly FakeTimeProvider time = new(new DateTimeOffset(2026, 5, 3, 12, 0, 0, TimeSpan.Zero));
    private readonly TemporaryFolder folder = new();
    private readonly StorageOptions options = new();
    private readonly FileMediaStore store;
    private readonly RenditionService renditions;
    private SqliteDatabase? sqlite;
    private TemporaryDatabase? mongo;
    private RenditionExpiry expiry = null!;

    public RenditionExpiryTests()
    {
        store = new(folder.GetFilePath("media"));
        renditions = new(store, Options.Create(options), NullLogger<RenditionService>.Instance);
    }

    [Theory]
    [InlineData("sqlite")]
    [InlineData("mongodb", Traits = ["level", "all"])]
    public async Task A_rendition_expires_a_lifetime_after_its_last_use_and_the_archive_is_read_only_once(
        string database
    )
    {
        var uses = Start(database);
        await SaveAsync('a', isRecorded: true);
        await SaveAsync('b', isRecorded: false);
        Assert.Equal("a320 a640 b320 b640", await SweepAfterAsync(0));
        time.Advance(TimeSpan.FromDays(60));
        renditions.Uses.Add(new('a', 32), "640.webp");
        Assert.Equal("a320 a640 b320 b640", await SweepAfterAsync(0));
        Assert.Equal("a320 a640 b320 b640", await SweepAfterAsync(29));
        Assert.Equal("a640", await SweepAfterAsync(2));

        // Only another pass over all pictures could find this one.
        await SaveAsync('c', isRecorded: false);
        Assert.Equal("a640 c320 c640", await SweepAfterAsync(58));
        Assert.Equal("c320 c640", await SweepAfterAsync(200));
        Assert.Null(await uses.FindAsync(new('a', 32), default));
        Assert.NotNull(await store.FindMasterAsync(new('a', 32), default));
    }

    [Fact]
    public async Task A_lifetime_of_zero_keeps_all_renditions()
    {
        options.RenditionLifetime = TimeSpan.Zero;
        Start("sqlite");
        await SaveAsync('a', isRecorded: true);
        await SweepAfterAsync(0);
        Assert.Equal("a320 a640", await SweepAfterAsync(1_000));
    }

    public async ValueTask DisposeAsync()
    {
        renditions.Dispose();
        sqlite?.Dispose();
        folder.Dispose();
        if (mongo is not null)
            await mongo.DisposeAsync();
    }

    private DocumentCollection<RenditionUse> Start(string database)
    {
        DocumentCollection<RenditionUse> uses =
            database == "sqlite"
                ? new SqliteDocumentCollection<RenditionUse>(
                    sqlite = new(folder.GetFilePath("storage.db"), ""),
                    RenditionUse.Schema
                )
                : new MongoDocumentCollection<RenditionUse>((mongo = new()).Database, RenditionUse.Schema);
        expiry = new(store, uses, renditions, Options.Create(options), time, NullLogger<RenditionExpiry>.Instance);
        return uses;
    }

    private async Task SaveAsync(char digit, bool isRecorded)
    {
        var medium = new Medium
        {
            Id = new(digit, 32),
            Width = 640,
            Height = 400,
            Focus = new() { X = 0.5, Y = 0.5 },
        };
        await store.SaveAsync(medium, [1], default);
        foreach (var name in new[] { "320.webp", "640.webp" })
        {
            await store.SaveRenditionAsync(medium.Id, name, [1], default);
            if (isRecorded)
                renditions.Uses.Add(medium.Id, name);
        }
    }

    // Returns the renditions that are left.
    private async Task<string> SweepAfterAsync(int days)
    {
        await expiry.RecordUsesAsync(default);
        time.Advance(TimeSpan.FromDays(days));
        await expiry.SweepAsync(default).WaitAsync(TimeSpan.FromMinutes(1));
        var left = new List<string>();
        foreach (var digit in "abc")
            left.AddRange((await store.ListRenditionsAsync(new(digit, 32), default)).Select(name => digit + name[..3]));
        return string.Join(' ', left.Order());
    }
}
