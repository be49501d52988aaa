using Broadsheet.Tests.EndToEnd.People;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
public sealed class OneProcessPeopleTests(OneProcessPeopleTests.Fixture fixture)
    : PeopleTests(fixture),
        IClassFixture<OneProcessPeopleTests.Fixture>
{
    [Fact]
    public async Task The_log_names_the_command_for_the_first_link_but_holds_no_link()
    {
        Assert.Contains($"broadsheet people first-link --Data '{Own.Data}'", Own.Server.Output);
        var token = await NewsroomClient.InviteAsync(Own, "logged@example.org", "writer");
        await Own.GetTextAsync("/newsroom/join?token=" + token);
        Assert.DoesNotContain(token, Own.Server.Output);
        Assert.DoesNotContain("token=", Own.Server.Output);
    }

    [Fact]
    public async Task The_store_holds_no_token_or_password_and_sign_ins_are_counted()
    {
        using var person = await NewsroomClient.CreateAsync(Own);
        var token = await NewsroomClient.InviteAsync(Own, "stored@example.org", "writer");
        var stored = "";
        foreach (var file in Directory.GetFiles(Own.Data, "newsroom.db*"))
            using (var reader = new StreamReader(File.Open(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite)))
                stored += await reader.ReadToEndAsync();
        Assert.Contains("stored@example.org", stored);
        string[] secrets =
        [
            token,
            NewsroomClient.Password,
            .. person.Cookies.GetAllCookies().Select(cookie => cookie.Value),
        ];
        Assert.All(secrets, secret => Assert.DoesNotContain(secret, stored));
        var metrics = await Own.Reader.GetStringAsync(new Uri(Own.MetricsAddress, "/metrics"));
        Assert.Matches("""broadsheet_sign_ins_total\{.*method="link",result="accepted"} [1-9]""", metrics);
    }

    private AllInOneProcess Own => (AllInOneProcess)Site;

    /// <inheritdoc />
    public sealed class Fixture : PeopleSite
    {
        /// <inheritdoc />
        public override AllInOneProcess Site { get; } = new();

        /// <inheritdoc />
        public override Task<(int ExitCode, string Output)> RunAsync(params string[] arguments) =>
            CommandLine.RunAsync(Site, ["people", .. arguments]);

        /// <inheritdoc />
        public override async ValueTask InitializeAsync()
        {
            await ConfigureAsync(Site.Settings);
            await Site.InitializeAsync();
            Entrances = [Site.Address, Site.Address];
            await Poll.UntilAsync("the end of the start", () =>
                Task.FromResult(Site.Server.Output.Contains("The site is at", StringComparison.Ordinal))
            );
        }
    }
}
