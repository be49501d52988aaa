using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <inheritdoc />
[Trait("level", "all")]
public sealed class DistributedDraftTests : DraftTests, IClassFixture<DistributedDraftTests.Fixture>
{
    public DistributedDraftTests(Fixture fixture)
        : base(fixture.Site) => ServerProcess.RequireBackingServers();

    /// <summary>Two Newsroom processes on MongoDB.</summary>
    public sealed class Fixture : IAsyncLifetime
    {
        public DistributedSite Site { get; } = new() { NewsroomProcesses = 2 };

        /// <inheritdoc />
        public ValueTask InitializeAsync() => ServerProcess.HasBackingServers ? Site.InitializeAsync() : default;

        /// <inheritdoc />
        public ValueTask DisposeAsync() => Site.DisposeAsync();
    }
}
