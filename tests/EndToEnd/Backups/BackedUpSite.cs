using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Backups;

/// <summary>A site with the article "bridge" and its backup, for tests that change neither.</summary>
public sealed class BackedUpSite : IAsyncLifetime
{
    /// <summary>The folder of the backup.</summary>
    public string Backup { get; } = TestEnvironment.CreateFolder("shared-backup");

    internal StoreSite Origin { get; private set; } = null!;

    /// <inheritdoc />
    public async ValueTask InitializeAsync()
    {
        Origin = await StoreSite.StartAsync("sqlite");
        await Origin.PublishAsync("bridge");
        await Origin.RunAsync(0, "backup", Backup);
    }

    /// <summary>Copies the backup, for a test that may write to it.</summary>
    public void CopyBackupTo(string folder)
    {
        foreach (var file in Directory.GetFiles(Backup, "*", SearchOption.AllDirectories))
        {
            var target = Path.Combine(folder, Path.GetRelativePath(Backup, file));
            Directory.CreateDirectory(Path.GetDirectoryName(target)!);
            File.Copy(file, target);
        }
    }

    /// <inheritdoc />
    public ValueTask DisposeAsync() => Origin.DisposeAsync();
}
