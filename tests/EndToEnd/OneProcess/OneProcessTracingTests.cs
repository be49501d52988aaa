using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
[Trait("level", "all")]
public sealed class OneProcessTracingTests(OneProcessTracingTests.Fixture fixture)
    : TracingTests(fixture.Site, fixture.Traces, "broadsheet-all-in-one"),
        IClassFixture<OneProcessTracingTests.Fixture>
{
    /// <summary>A process that exports its traces.</summary>
    public sealed class Fixture : IAsyncLifetime
    {
        public AllInOneProcess Site { get; } = new();

        public TraceCollector Traces { get; } = new();

        /// <inheritdoc />
        public async ValueTask InitializeAsync()
        {
            await Traces.StartAsync();
            foreach (var (name, value) in Traces.Settings)
                Site.Settings[name] = value;
            await Site.InitializeAsync();
        }

        /// <inheritdoc />
        public async ValueTask DisposeAsync()
        {
            await Site.DisposeAsync();
            await Traces.DisposeAsync();
        }
    }
}
