using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <inheritdoc />
[Trait("level", "all")]
[LongExcept(
    nameof(One_of_several_saves_on_a_version_wins_and_the_others_are_told_its_steps),
    nameof(A_kill_ends_the_share_link_and_stops_the_draft),
    nameof(Lists_page_through_every_draft_once_and_only_a_binned_draft_can_be_deleted)
)]
public sealed class DistributedDraftTests : DraftTests, IClassFixture<DistributedDraftTests.Fixture>
{
    public DistributedDraftTests(Fixture fixture)
        : base(fixture.Site) => ServerProcess.RequireBackingServers();

    /// <summary>Two Newsroom processes on MongoDB.</summary>
    public sealed class Fixture : IAsyncLifetime
    {
        public DistributedSite Site { get; } =
            new() { NewsroomProcesses = 2, HostedServices = DistributedSite.RequiredServices };

        /// <inheritdoc />
        public ValueTask InitializeAsync() => ServerProcess.HasBackingServers ? Site.InitializeAsync() : default;

        /// <inheritdoc />
        public ValueTask DisposeAsync() => Site.DisposeAsync();
    }
}
