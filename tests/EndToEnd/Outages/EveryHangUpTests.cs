using Xunit;

namespace Broadsheet.Tests.EndToEnd.Outages;

/// <summary>Runs each write of <c>writes.txt</c> with its client hanging up at each call between services.</summary>
[Trait("level", "all")]
public sealed class EveryHangUpTests(FaultySite site, ITestOutputHelper output) : IClassFixture<FaultySite>
{
    // A write that polls repeats one call for as long as the machine is slow.
    private const int MaxCuts = 12;

    public static TheoryData<string> Writes => EveryCallMayFailTests.Writes;

    [Theory, MemberData(nameof(Writes))]
    public async Task A_write_is_absent_or_whole_with_one_audit_entry_and_a_reload_does_not_repeat_it(string write)
    {
        var script = WriteScript.Writes.Single(one => one.Head == write);
        var path = write.Split(' ')[1];
        if (WriteRun.IsPage(path))
            script = script with { Lines = [.. script.Lines, "header Accept: text/html"] };
        var entries = int.Parse(script.List("logs").SingleOrDefault() ?? "1");

        var healthy = await AttemptAsync(script, cut: -1);
        output.WriteLine(string.Join('\n', healthy.Entries));
        Assert.True(
            healthy is { Status: < 400, Missing: [] },
            $"{healthy.Status} {string.Join('\n', healthy.Missing)}"
        );
        Assert.False(healthy.IsPage && !path.EndsWith("/preview"), "A reload would send the form again.");
        Assert.True(healthy.Entries.Count == entries, $"It logs {healthy.Entries.Count}.");

        for (var cut = 0; cut < Math.Min(healthy.Calls, MaxCuts); cut++)
        {
            var attempt = await AttemptAsync(script, cut);
            var isWhole = attempt.Missing is [] && attempt.Entries.Count == entries;
            var isAbsent = attempt.Missing.Count == attempt.MissingBefore && attempt.Entries is [];
            Assert.True(
                isWhole || isAbsent,
                $"Cut at call {cut}: {attempt.Entries.Count} entries.\n{string.Join('\n', attempt.Missing)}"
            );
        }
    }

    private async Task<Attempt> AttemptAsync(WriteScript script, int cut)
    {
        var run = new WriteRun(site, await site.GetOwnerAsync(), script);
        await run.PrepareAsync();
        var missingBefore = await run.ListMissingEffectsAsync().CountAsync();
        var trail = await AuditTrail.StartAsync(site);
        var calls = 0;

        var reply = await run.SendAsync(_ => Interlocked.Increment(ref calls) - 1 == cut ? CallFault.HangUp : default);

        var entries = await trail.ListAsync();
        var missing = await run.ListMissingEffectsAsync().ToListAsync();
        var isPage = reply.Status == 200 && reply.Headers.Contains("text/html");
        return new(reply.Status, isPage, calls, missingBefore, missing, entries);
    }

    private sealed record Attempt(
        int Status,
        bool IsPage,
        int Calls,
        int MissingBefore,
        List<string> Missing,
        List<AuditTrail.Entry> Entries
    );
}
