using Broadsheet.Publication.Mirrors;
using Xunit;

namespace Broadsheet.Tests.Stores.Publication;

/// <summary>Requirements on every store of mirrors' states.</summary>
public abstract class MirrorStoreTests
{
    private static readonly DateTimeOffset Noon = new(2026, 5, 3, 12, 0, 0, 125, TimeSpan.Zero);
    private readonly CancellationToken none = CancellationToken.None;

    internal abstract MirrorStore Mirrors { get; }

    [Fact]
    public async Task The_secret_is_created_once_and_mirrors_are_enabled_by_default()
    {
        var first = await Mirrors.ReadSnapshotAsync(none);
        Assert.Equal(64, first.Secret.Length);
        Assert.Equal(first.Secret, (await Mirrors.ReadSnapshotAsync(none)).Secret);
        Assert.Equal(
            new MirrorState
            {
                Host = "mirror.example",
                On = true,
                Reachable = false,
            },
            first.FindOrNew("mirror.example")
        );
    }

    [Fact]
    public async Task Only_a_real_change_increases_the_revision()
    {
        var off = await Mirrors.ChangeAsync("mirror.example", state => state with { On = false }, none);
        var again = await Mirrors.ChangeAsync("mirror.example", state => state with { On = false }, none);
        Assert.Equal((1, 1), (off.Revision, again.Revision));
        await Mirrors.ChangeAsync("other.example", state => state with { Reachable = true, Since = Noon }, none);
        await Mirrors.ChangeAsync("mirror.example", state => state with { Problem = "It does not answer." }, none);
        var now = await Mirrors.ReadSnapshotAsync(none);
        Assert.Equal((3, off.Secret), (now.Revision, now.Secret));
        Assert.Equal(
            new MirrorState
            {
                Host = "mirror.example",
                On = false,
                Problem = "It does not answer.",
            },
            now.FindOrNew("mirror.example")
        );
        Assert.Equal(
            new MirrorState
            {
                Host = "other.example",
                Reachable = true,
                Since = Noon,
            },
            now.FindOrNew("other.example")
        );
    }

    [Fact]
    public async Task Concurrent_changes_are_all_saved()
    {
        await Task.WhenAll(
            Enumerable
                .Range(0, 20)
                .Select(number =>
                    Task.Run(() =>
                        Mirrors.ChangeAsync($"mirror{number}.example", state => state with { On = false }, none)
                    )
                )
        );
        var now = await Mirrors.ReadSnapshotAsync(none);
        Assert.Equal((20, 20), (now.Revision, now.Mirrors.Count(mirror => !mirror.On)));
    }
}
