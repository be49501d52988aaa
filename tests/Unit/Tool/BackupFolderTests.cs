using System.Text;
using Broadsheet.Commands;
using Broadsheet.Commands.Backup;
using Xunit;

namespace Broadsheet.Tests.Unit.Tool;

/// <summary>The files of a backup.</summary>
public sealed class BackupFolderTests : IDisposable
{
    private readonly string path = Directory.CreateTempSubdirectory("broadsheet-").FullName;

    public void Dispose() => Directory.Delete(path, recursive: true);

    [Theory]
    [InlineData("C:/backup")]
    [InlineData(@"C:\backup")]
    [InlineData("paper-10:30/daily")]
    [InlineData("./s3:/paper")]
    public void A_local_path_with_a_colon_is_no_URL(string location) =>
        Assert.Null(Record.Exception(() => new BackupFolder(location)));

    [Fact]
    public async Task A_changed_record_makes_only_a_small_part_of_a_backup_new()
    {
        var lines = Enumerable.Range(0, 20_000).Select(number => $$"""{"id":{{number}},"text":"words"}""").ToList();
        var first = await WriteAsync(lines);
        lines.Add(lines[7_000].Replace("words", "other words", StringComparison.Ordinal));
        lines.RemoveAt(7_000);
        var second = await WriteAsync(lines);
        Assert.Equal(20_000, second.Count);
        Assert.InRange(first.Segments.Count, 20, 80);
        Assert.InRange(second.Segments.Except(first.Segments).Count(), 1, 3);
        var read = new List<string>();
        await foreach (var line in new BackupFolder(path).ReadLinesAsync(second, CancellationToken.None))
            read.Add(Encoding.UTF8.GetString(line));
        Assert.Equal(lines, read);
    }

    [Fact]
    public async Task A_damaged_table_of_contents_is_refused()
    {
        var manifest = new BackupManifest
        {
            CreatedAt = DateTimeOffset.UnixEpoch,
            Site = "http://localhost",
            Parts = [await WriteAsync(["{}"])],
        };
        await new BackupFolder(path).WriteManifestAsync(manifest, CancellationToken.None);
        Assert.NotNull(await new BackupFolder(path).ReadManifestAsync(CancellationToken.None));
        var file = Path.Combine(path, "backup.json");
        await File.WriteAllTextAsync(
            file,
            (await File.ReadAllTextAsync(file)).Replace("localhost", "elsewhere", StringComparison.Ordinal)
        );
        await Assert.ThrowsAsync<CommandException>(() =>
            new BackupFolder(path).ReadManifestAsync(CancellationToken.None)
        );
    }

    private async Task<PartManifest> WriteAsync(IEnumerable<string> lines)
    {
        var writer = new SegmentWriter(new BackupFolder(path));
        foreach (var line in lines)
            await writer.AddAsync(Encoding.UTF8.GetBytes(line), CancellationToken.None);
        return await writer.CompleteAsync("lines", CancellationToken.None);
    }
}
