using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Pictures;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Backups;

/// <summary>A backup keeps what the site needs, and no later run destroys it.</summary>
public sealed class BackupSafetyTests(BackedUpSite shared) : IClassFixture<BackedUpSite>
{
    private readonly string folder = TestEnvironment.CreateFolder("safe-backup");

    [Theory]
    [InlineData("sqlite")]
    [InlineData("mongodb", Traits = ["level", "all"])]
    public async Task An_empty_or_another_site_cannot_replace_a_backup(string store)
    {
        await using var other = await StoreSite.StartAsync(store);
        shared.CopyBackupTo(folder);
        var files = ListFiles();

        Assert.Contains("lacks 1 article", await other.RunAsync(2, "backup", folder));
        await other.PublishAsync("bridge");
        Assert.Contains("another site", await other.RunAsync(2, "backup", folder));

        Assert.Equal(files, ListFiles());
        Assert.Contains("articles 1,", await other.RunAsync(0, "backup", "verify", folder));
    }

    [Fact]
    public async Task The_backup_of_another_site_cannot_continue_a_restore()
    {
        await using var origin = await StoreSite.StartAsync("sqlite");
        var other = shared.Origin;
        await origin.SendAsync(
            "POST",
            "/api/keys",
            new { label = "Foreign key", scopes = "read write kill operate".Split() }
        );
        await origin.RunAsync(0, "backup", folder);
        Assert.Contains("another site", await other.RunAsync(2, "restore", folder, "--continue"));
        await origin.PublishAsync("bridge");
        await origin.RunAsync(0, "backup", folder);
        Assert.Contains("another site", await other.RunAsync(2, "restore", folder, "--continue"));
        Assert.DoesNotContain("Foreign key", await other.GetAsync("/api/keys"));
        await origin.RunAsync(0, "restore", folder, "--continue");
    }

    [Fact]
    public async Task A_backup_fetches_damaged_files_again()
    {
        await using var site = await StoreSite.StartAsync("sqlite");
        await AddAsync(320);
        await site.RunAsync(0, "backup", folder);
        Damage("pictures");
        await site.RunAsync(0, "backup", folder);
        await site.RunAsync(0, "backup", "verify", folder);

        Damage("records");
        await AddAsync(330);
        await site.RunAsync(0, "backup", folder);
        await using var copy = await StoreSite.StartAsync("sqlite");
        Assert.Contains("pictures 2,", await copy.RunAsync(0, "restore", folder));

        async Task AddAsync(int width)
        {
            using var picture = new ByteArrayContent(SamplePictures.Jpeg(width, 200));
            picture.Headers.ContentType = new("image/jpeg");
            await site.SendAsync("POST", "/api/media", picture);
            await site.PublishAsync($"item-{width}");
        }

        void Damage(string name)
        {
            foreach (var path in Directory.GetFiles(Path.Combine(folder, name), "*", SearchOption.AllDirectories))
            {
                using var file = File.OpenWrite(path);
                file.Position = file.Length / 2;
                file.Write("oops"u8);
            }
        }
    }

    [Fact]
    public async Task Earlier_generations_can_be_restored_until_they_expire()
    {
        await using var origin = await StoreSite.StartAsync("sqlite");
        foreach (var guid in new[] { "bridge", "ferry", "owls" })
        {
            await origin.PublishAsync(guid);
            var before = ListFiles();
            await origin.RunAsync(0, "backup", folder, "--keep", "2");
            Assert.Equal(guid == "owls", before.Except(ListFiles()).Any(file => Path.GetExtension(file) == ".gz"));
        }
        var generations = JsonNode.Parse(await origin.RunAsync(0, "backup", "list", folder, "--json"))!.AsArray();
        Assert.Equal([3, 2], generations.Select(generation => (int)generation!["records"]!["articles"]!));

        await using var copy = await StoreSite.StartAsync("sqlite");
        await copy.RunAsync(0, "restore", folder, "--generation", (string)generations[1]!["generation"]!);
        Assert.Contains("About ferry", await copy.GetAsync("/api/export"));
        Assert.Contains("lacks 1 article", await copy.RunAsync(2, "backup", folder));
        await copy.RunAsync(0, "restore", folder, "--continue");
        await copy.RunAsync(0, "backup", folder);
    }

    [Fact]
    public async Task A_URL_that_is_not_one_of_S3_is_rejected_as_the_target()
    {
        var site = shared.Origin;
        foreach (var command in new[] { "backup", "restore" })
        foreach (var url in new[] { "ftp://host/paper", "S3:/bucket/paper", "s3:/bucket/paper" })
            Assert.Contains("must be a folder or s3://bucket/prefix", await site.RunAsync(2, command, url));
        Assert.False(Directory.Exists("s3:"));
    }

    [Fact]
    public void Only_the_owner_can_read_a_backup() => AssertOwnerOnly(shared.Backup);

    [Fact, Trait("level", "quick"), Trait("guards", "restore")]
    public async Task The_restored_site_has_the_name_logo_and_pages_of_the_publication()
    {
        var files = new Dictionary<string, string>
        {
            ["publication.json"] = """{"name": "The Selm Courier", "logo": "art/logo.svg"}""",
            ["art/logo.svg"] = """<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 90 30"/>""",
            ["pages/about.md"] = "# About\n\nSince 1887.",
            ["pages/jobs.md"] = "# Jobs",
            ["root/ads.txt"] = "No sellers",
        };
        await using var origin = await StoreSite.StartAsync("sqlite", async site =>
        {
            foreach (var (name, text) in files)
            {
                Directory.CreateDirectory(Path.GetDirectoryName(Path.Combine(site.Data, name))!);
                await File.WriteAllTextAsync(Path.Combine(site.Data, name), text);
            }
        });
        await using var copy = await StoreSite.StartAsync("sqlite");
        await origin.RunAsync(0, "backup", folder);
        Assert.Contains("Restart the site", await copy.RunAsync(0, "restore", folder));
        var local = Path.Combine(copy.Site.Folder, "local");
        await copy.RunAsync(0, "restore", folder, "--publication", local);
        Assert.Equal(
            files,
            Directory
                .GetFiles(local, "*", SearchOption.AllDirectories)
                .ToDictionary(file => Path.GetRelativePath(local, file), File.ReadAllText)
        );

        File.Delete(Path.Combine(origin.Site.Data, "pages/jobs.md"));
        await origin.RunAsync(0, "backup", folder);
        await copy.RunAsync(0, "restore", folder, "--continue");
        await copy.Site.Server.StopAsync();
        await copy.Site.RestartAsync();
        Assert.Contains("The Selm Courier", await copy.GetAsync("/"));
        Assert.Contains("Since 1887.", await copy.GetAsync("/about"));
        Assert.Equal("No sellers", await copy.GetAsync("/ads.txt"));
        Assert.Equal(HttpStatusCode.NotFound, (await copy.Site.Reader.GetAsync("/jobs")).StatusCode);

        // A file in the place of a folder keeps even root from writing.
        Directory.Delete(Path.Combine(copy.Site.Data, "root"), recursive: true);
        await File.WriteAllTextAsync(Path.Combine(copy.Site.Data, "root"), "");
        Assert.Contains("--publication FOLDER", await copy.RunAsync(1, "restore", folder, "--continue"));
    }

    [Fact]
    public async Task A_restore_writes_no_file_that_is_not_the_publications()
    {
        var site = shared.Origin;
        var content = """{"rootFiles": ".."}"""u8.ToArray();
        foreach (var id in new[] { "../outside.md", "api-key", "pages/../appsettings.json", "publication.json" })
        {
            using var response = await site.Site.Operator.PostAsJsonAsync(
                "/api/backup/publication",
                new { id, content }
            );
            Assert.Equal(HttpStatusCode.Conflict, response.StatusCode);
            Assert.False(File.Exists(Path.GetFullPath(id, site.Site.Data)));
        }
    }

    internal static void AssertOwnerOnly(string folder)
    {
        const UnixFileMode Owner = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;
        if (!OperatingSystem.IsWindows())
            foreach (
                var path in Directory.GetFileSystemEntries(folder, "*", SearchOption.AllDirectories).Append(folder)
            )
                Assert.Equal((path, UnixFileMode.None), (path, File.GetUnixFileMode(path) & ~Owner));
    }

    private string[] ListFiles() => [.. Directory.GetFiles(folder, "*", SearchOption.AllDirectories).Order()];
}
