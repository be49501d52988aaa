using System.Diagnostics;
using Broadsheet.Tests.EndToEnd.People;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <inheritdoc />
[Trait("level", "all")]
public sealed class DistributedPeopleTests : PeopleTests, IClassFixture<DistributedPeopleTests.Fixture>
{
    public DistributedPeopleTests(Fixture fixture)
        : base(fixture) => ServerProcess.RequireBackingServers();

    /// <summary>Two Newsroom processes on MongoDB.</summary>
    public sealed class Fixture : PeopleSite
    {
        /// <inheritdoc />
        public override DistributedSite Site { get; } = new() { NewsroomProcesses = 2 };

        /// <summary>Runs Newsroom's own command with its settings and without a key, as in its container.</summary>
        public override async Task<(int ExitCode, string Output)> RunAsync(params string[] arguments)
        {
            var program = TestEnvironment.GetProgramPath("services/Newsroom");
            var start = new ProcessStartInfo("dotnet", [program, "people", .. arguments])
            {
                RedirectStandardOutput = true,
                RedirectStandardError = true,
                Environment =
                {
                    ["ConnectionStrings__MongoDB"] = Site.MongoConnection,
                    ["Site__Address"] = Site.Address.ToString(),
                    ["Data"] = Site.GetDataFolder("newsroom"),
                },
            };
            using var process = Process.Start(start)!;
            await process.WaitForExitAsync().WaitAsync(TestSite.DefaultTimeout);
            var output = await process.StandardOutput.ReadToEndAsync() + await process.StandardError.ReadToEndAsync();
            return (process.ExitCode, output);
        }

        /// <inheritdoc />
        public override async ValueTask InitializeAsync()
        {
            if (!ServerProcess.HasBackingServers)
                return;
            await ConfigureAsync(Site.Settings);
            await Site.InitializeAsync();
            Entrances = await Task.WhenAll(Site.Newsrooms.Select(Site.StartGatewayAsync));
        }
    }
}
