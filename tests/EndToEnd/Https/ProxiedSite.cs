using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Https;

/// <summary>A site with an https URL and mirrors, for proxies to stand in front of. No name of it exists.</summary>
public sealed class ProxiedSite : IAsyncLifetime
{
    public const string Domain = "news.invalid";
    public const string Mirror = "mirror.invalid";
    public const string PlainMirror = "plain.invalid";

    private static readonly string Programs = Environment.GetEnvironmentVariable("BROADSHEET_TEST_PROXIES") ?? "";

    public AllInOneProcess Site { get; } =
        new()
        {
            Settings =
            {
                ["Site__Address"] = "https://" + Domain,
                ["Site__Mirrors__0"] = "http://" + PlainMirror,
                ["Site__Mirrors__1"] = "https://" + Mirror,
                // The only limit that also counts loopback addresses, so it shows which client the gateway sees.
                ["Gateway__LiveConnectionsPerClient"] = "1",
            },
        };

    /// <summary>A program of <c>tests/proxies/setup</c>. Skips the test if there are none.</summary>
    public static string RequireProgram(string path)
    {
        Assert.SkipWhen(Programs.Length == 0, "No Caddy, Pebble and nginx to start: use tests/run --all on Debian.");
        return Path.Combine(Programs, path);
    }

    /// <inheritdoc />
    public ValueTask InitializeAsync() => Programs.Length > 0 ? Site.InitializeAsync() : ValueTask.CompletedTask;

    /// <inheritdoc />
    public ValueTask DisposeAsync() => Programs.Length > 0 ? Site.DisposeAsync() : ValueTask.CompletedTask;
}
