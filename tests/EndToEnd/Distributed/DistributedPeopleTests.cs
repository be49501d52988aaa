using System.Diagnostics;
using Broadsheet.Tests.EndToEnd.People;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <inheritdoc />
[Trait("level", "all")]
[LongExcept(
    nameof(A_code_or_a_recovery_code_works_once_in_any_process_and_guessing_is_slowed),
    nameof(A_new_role_a_sign_out_and_disabling_act_at_once_in_every_process),
    nameof(Concurrent_strangers_get_five_guesses_and_cannot_lock_out_a_known_browser),
    nameof(An_invitation_works_once_among_concurrent_requests_and_survives_a_bad_form),
    nameof(The_audit_log_has_sign_ins_and_changes_by_person_and_action_in_pages),
    nameof(The_first_link_creates_one_administrator_and_one_always_remains),
    nameof(The_tool_invites_and_lists)
)]
public sealed class DistributedPeopleTests : PeopleTests, IClassFixture<DistributedPeopleTests.Fixture>
{
    public DistributedPeopleTests(Fixture fixture)
        : base(fixture) => ServerProcess.RequireBackingServers();

    /// <summary>Two Newsroom processes on MongoDB.</summary>
    public sealed class Fixture : PeopleSite
    {
        /// <inheritdoc />
        public override DistributedSite Site { get; } =
            new() { NewsroomProcesses = 2, HostedServices = DistributedSite.RequiredServices };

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
