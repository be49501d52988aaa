using Broadsheet.Ingestion.Intake.Files;
using Xunit;

namespace Broadsheet.Tests.Unit.Intake;

/// <summary>Folders and names in the drop folder, of which nothing may be overlooked or overwritten.</summary>
public sealed class DropFolderWatcherTests : IDisposable
{
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("drop");

    public void Dispose() => folder.Delete(recursive: true);

    private FileInfo Write(string path, string content)
    {
        var file = new FileInfo(Path.Combine(folder.FullName, path));
        file.Directory!.Create();
        File.WriteAllText(file.FullName, content);
        return file;
    }

    [Fact]
    public void Subfolders_are_read_except_those_for_finished_files()
    {
        foreach (
            var path in new[] { "politics/a.xml", "sport/live/b.xml", "done/c.xml", "sport/failed/d.xml", ".x/e.xml" }
        )
            Write(path, "");
        Assert.Equal(
            ["", "politics", "sport", "sport/live"],
            DropFolderWatcher
                .ListFolders(folder.FullName)
                .Select(part => Path.GetRelativePath(folder.FullName, part).Replace(".", ""))
                .Order()
        );
    }

    [Fact]
    public void A_refused_file_does_not_replace_an_earlier_one_with_its_name()
    {
        Write("failed/news.xml", "first");
        var failed = Path.Combine(folder.FullName, "failed");
        Assert.Equal(
            Path.Combine(failed, "news.xml"),
            DropFolderWatcher.ChooseName(Write("news.xml", "first"), failed)
        );
        Assert.Equal(
            Path.Combine(failed, "news.2.xml"),
            DropFolderWatcher.ChooseName(Write("news.xml", "second"), failed)
        );
    }
}
