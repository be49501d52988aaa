using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Disk;
using Broadsheet.Ingestion;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Intake.Articles;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Storage;
using Broadsheet.Storage.Articles;
using Broadsheet.Tests.Unit.Rendering;
using Xunit;

namespace Broadsheet.Tests.Unit.Storage;

/// <summary>A lost or damaged article store must not be mistaken for a new site.</summary>
public sealed class EmptyStoreCheckTests : IDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory("broadsheet-lost-").FullName;
    private readonly DataFolder data;

    /// <summary>Creates a temporary data folder.</summary>
    public EmptyStoreCheckTests() => data = new DataFolder(folder);

    /// <inheritdoc />
    public void Dispose()
    {
        data.Dispose();
        Directory.Delete(folder, recursive: true);
    }

    [Fact]
    public async Task A_new_site_may_start_with_an_empty_store()
    {
        await StartAsync();
        // A site may also be restarted before its first article.
        await StartAsync();
    }

    [Fact]
    public async Task Accepted_articles_that_are_not_yet_stored_do_not_prevent_a_start()
    {
        using (var file = new IngestionDatabase(data.GetFilePath("ingestion.db")))
            await new SqliteAcceptanceStore(file.Sqlite).AddAsync(
                [
                    new Acceptance
                    {
                        Id = Guid.CreateVersion7(),
                        ReceivedAt = DateTimeOffset.UnixEpoch,
                        Article = ArticleSamples.Plain(),
                        Fingerprint = "x",
                    },
                ],
                default
            );
        await StartAsync();
    }

    [Theory]
    [InlineData("ingestion.db")]
    [InlineData("rendering2.db")]
    [InlineData("rendering.db")]
    [InlineData("search")]
    public async Task A_missing_store_is_refused_if_derived_data_exists(string derivedStore)
    {
        await CreateDerivedDataAsync(derivedStore);
        var refusal = await Assert.ThrowsAsync<StartException>(() => StartAsync());
        Assert.Contains($"{data.GetFilePath("storage.db")} is missing", refusal.Message);
        Assert.Contains(derivedStore, refusal.Message);
        Assert.Contains("backup", refusal.Message);
        Assert.Contains("Storage__StartEmpty", refusal.Message);
        Assert.False(File.Exists(data.GetFilePath("storage.db")));
    }

    [Fact]
    public async Task An_empty_store_file_is_refused_if_derived_data_exists()
    {
        await CreateDerivedDataAsync("rendering2.db");
        await File.WriteAllBytesAsync(data.GetFilePath("storage.db"), []);
        await File.WriteAllBytesAsync(data.GetFilePath("storage.db-wal"), [1, 2, 3]);
        var refusal = await Assert.ThrowsAsync<StartException>(() => StartAsync());
        Assert.Contains("storage.db is empty", refusal.Message);
        Assert.Equal([1, 2, 3], await File.ReadAllBytesAsync(data.GetFilePath("storage.db-wal")));
    }

    [Fact]
    public async Task A_store_without_articles_is_refused_if_derived_data_exists()
    {
        await StartAsync();
        await CreateDerivedDataAsync("ingestion.db");
        Assert.Contains("holds no article", (await Assert.ThrowsAsync<StartException>(() => StartAsync())).Message);
    }

    [Fact]
    public async Task A_new_site_can_be_started_by_a_setting_or_by_deleting_derived_data()
    {
        await CreateDerivedDataAsync("rendering2.db");
        await StartAsync(new StorageOptions { StartEmpty = true });
        foreach (var file in Directory.GetFiles(folder, "rendering2.db*"))
            File.Delete(file);
        await StartAsync();
    }

    [Theory]
    [InlineData("storage.db")]
    [InlineData("ingestion.db")]
    public async Task A_damaged_store_is_refused_and_left_unchanged(string name)
    {
        foreach (
            var (offset, damage) in new[]
            {
                (0, Encoding.ASCII.GetBytes(new string('x', 9_000))),
                (2 * 4096, new byte[6 * 4096]),
            }
        )
        {
            var path = data.GetFilePath(Guid.NewGuid().ToString("N") + name);
            Open(name, path);
            await using (var file = new FileStream(path, FileMode.Open, FileAccess.Write))
            {
                file.Position = offset;
                await file.WriteAsync(damage);
            }
            var before = await File.ReadAllBytesAsync(path);
            var refusal = Assert.Throws<StartException>(() => Open(name, path));
            Assert.StartsWith($"{path} is damaged", refusal.Message);
            Assert.Contains("backup", refusal.Message);
            Assert.DoesNotContain("\n", refusal.Message);
            Assert.Equal(before, await File.ReadAllBytesAsync(path));
        }
    }

    private static void Open(string name, string path)
    {
        if (name == "storage.db")
            new SqliteArticleStore(path).Dispose();
        else
            new IngestionDatabase(path).Dispose();
    }

    private async Task StartAsync(StorageOptions? options = null)
    {
        EmptyStoreCheck.CheckFile(data, options ?? new());
        using var store = new SqliteArticleStore(data.GetFilePath("storage.db"));
        await EmptyStoreCheck.CheckStoreAsync(store, data, options ?? new());
    }

    // Creates data that only a site with articles has.
    private async Task CreateDerivedDataAsync(string derivedStore)
    {
        if (derivedStore == "ingestion.db")
        {
            using var file = new IngestionDatabase(data.GetFilePath(derivedStore));
            await new SqliteAcceptanceStore(file.Sqlite).RecordAsync(
                new ArticleStored
                {
                    ReceiptId = Guid.NewGuid(),
                    ArticleId = "0123456789abcdef",
                    Version = 1,
                    Path = "/x",
                    StoredAt = DateTimeOffset.UnixEpoch,
                },
                default
            );
        }
        else if (derivedStore == "search")
            await File.WriteAllTextAsync(Path.Combine(data.GetFolderPath("search"), "_0.si"), "a part");
        else
        {
            using var model = new SqliteReadModel(data.GetFilePath(derivedStore));
            await model.StoreAsync([ArticleSamples.Published(ArticleSamples.Plain())], default);
        }
    }
}
