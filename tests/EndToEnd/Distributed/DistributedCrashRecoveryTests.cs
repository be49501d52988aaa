using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <summary>Every process of the distributed shape, the broker also with its disk wiped.</summary>
[Collection("distributed with faults")]
[Trait("level", "all")]
public sealed class DistributedCrashRecoveryTests(SiteWithOwnServers site, ITestOutputHelper output)
    : CrashRecoveryTests(site, output)
{
    /// <inheritdoc />
    protected override IReadOnlyList<(string, Func<Task>)> Crashes =>
        [
            Kill("storage"),
            Kill("search"),
            Kill("rendering"),
            Kill("ingestion"),
            Kill("gateway"),
            Kill("rabbitmq"),
            Kill("mongodb"),
            ("rabbitmq is killed and its data folder wiped", async () =>
            {
                await site["rabbitmq"].KillAsync();
                Directory.Delete(site.GetDataFolder("rabbitmq"), recursive: true);
                await site.ResumeAsync("rabbitmq");
            }),
        ];

    private (string, Func<Task>) Kill(string name) => ($"{name} is killed", async () =>
        {
            await site[name].KillAsync();
            await site.ResumeAsync(name);
        });
}
