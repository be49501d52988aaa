using Broadsheet.Ingestion.Sources.Admin;
using Xunit;

namespace Broadsheet.Tests.Unit.Sources;

/// <summary>Setting the review policy and the agency profile of a source.</summary>
public sealed class SourcePolicySettingsTests : IDisposable
{
    private static readonly SourceSettings Plain = new() { Name = "Wire", Address = "https://wire.example/feed" };

    private readonly string folder = Directory.CreateTempSubdirectory("broadsheet").FullName;
    private readonly CancellationToken none = CancellationToken.None;
    private readonly PollingServices services;

    public SourcePolicySettingsTests() => services = new PollingServices(folder, null!, TimeProvider.System);

    [Theory]
    [InlineData(null, null, "review-all", "dpa")]
    [InlineData("explicit-only", null, "explicit-only", "dpa")]
    [InlineData("", "", null, null)]
    public async Task A_change_keeps_the_policy_and_profile_that_it_leaves_out(
        string? policy,
        string? profile,
        string? expectedPolicy,
        string? expectedProfile
    )
    {
        var id = (await services.Admin.AddAsync(Plain with { Policy = "review-all", Profile = "dpa" }, none)).Value!.Id;
        await services.Admin.ChangeAsync(id, Plain with { Policy = policy, Profile = profile }, none);
        var source = (await services.Admin.FindAsync(id, none)).Value!;
        Assert.Equal((expectedPolicy, expectedProfile), (source.Policy, source.Profile));
    }

    [Fact]
    public async Task After_a_new_policy_the_next_poll_is_unconditional()
    {
        var id = (await services.Admin.AddAsync(Plain, none)).Value!.Id;
        await services.Sources.SetStateAsync(id, new() { ETag = "\"1\"", LastModified = "yesterday" }, none);
        await services.Admin.ChangeAsync(id, Plain with { Policy = "explicit-only" }, none);
        var state = (await services.Sources.FindAsync(id, none))!.State;
        Assert.Null(state.ETag ?? state.LastModified);
    }

    [Fact]
    public async Task An_unknown_policy_is_rejected() =>
        Assert.StartsWith(
            "policy: choose one of",
            (await services.Admin.AddAsync(Plain with { Policy = "all" }, none)).Problem!.Detail
        );

    public void Dispose()
    {
        services.Dispose();
        Directory.Delete(folder, recursive: true);
    }
}
