using Broadsheet.Publication;
using Broadsheet.Site.Settings;
using Microsoft.Extensions.Configuration;
using Xunit;

namespace Broadsheet.Tests.Unit.Publication;

/// <summary>The files of a publication that a backup saves and a restore writes.</summary>
public sealed class PublicationBackupTests : IDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory("broadsheet").FullName;

    public void Dispose() => Directory.Delete(folder, recursive: true);

    [Fact]
    public async Task Well_known_files_of_any_type_are_saved_and_restored()
    {
        string[] served =
        [
            "root/.well-known/apple-app-site-association",
            "root/.well-known/key.asc",
            "root/.well-known/security.txt",
            "root/ads.txt",
        ];
        foreach (var id in served.Concat(["root/.git/notes.txt", "root/.well-known/.swap", "ingestion.db"]))
        {
            var path = Path.Combine(folder, "old", id);
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            await File.WriteAllTextAsync(path, id);
        }

        var records = await CreateBackup("old").ReadFilesAsync(CancellationToken.None).ToListAsync();
        Assert.Equal(served, records.Select(record => record.Id));

        foreach (var record in records)
            await CreateBackup("new").RestoreFileAsync(record, CancellationToken.None);
        Assert.Equal(served, served.Select(id => File.ReadAllText(Path.Combine(folder, "new", id))));
    }

    [Theory]
    [InlineData("root/key")]
    [InlineData("root/.well-known/../../ingestion.db")]
    [InlineData("../.well-known/key")]
    public Task A_file_of_another_type_is_not_restored_elsewhere(string id) =>
        Assert.ThrowsAsync<InvalidDataException>(() =>
            CreateBackup("new").RestoreFileAsync(new(id, [1]), CancellationToken.None)
        );

    private PublicationBackup CreateBackup(string name)
    {
        var configuration = new ConfigurationManager();
        configuration.AddInMemoryCollection([new("Publication", Path.Combine(folder, name))]);
        configuration.AddPublication();
        return new(configuration, TimeProvider.System);
    }
}
