using System.Diagnostics;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit;
using MongoDB.Driver;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>Commands name a password that MongoDB rejects.</summary>
[Trait("level", "all")]
public sealed class DatabasePasswordTests
{
    private const string Sentence = "rejects the user name or the password in ConnectionStrings__MongoDB";

    private readonly string folder = TestEnvironment.CreateFolder("wrong-password");

    private readonly Dictionary<string, string> settings = new()
    {
        ["ConnectionStrings__MongoDB"] = new MongoUrlBuilder(SharedServers.CreateMongoConnection())
        {
            Username = "site",
            Password = "hunter2",
        }.ToString(),
    };

    [Theory]
    [InlineData("")]
    [InlineData("a-configured-key-0123456789abcdef")]
    public async Task The_commands_for_a_site_that_has_never_reached_its_database_say_why(string key)
    {
        settings["Ingestion__ApiKey"] = key;
        await using var server = ServerProcess.CreateProgram(
            "deploy/AllInOne",
            LoopbackPorts.Reserve(),
            folder,
            settings,
            "serve"
        );
        server.Launch();

        await Poll.UntilAsync("doctor to name the password", async () =>
            (await RunAsync("deploy/AllInOne", "doctor")).Output.Contains(Sentence)
        );

        Assert.Contains(Sentence, (await RunAsync("deploy/AllInOne", "people", "first-link")).Output);
        Assert.DoesNotContain("hunter2", server.Output);
    }

    [Fact]
    public async Task The_first_link_of_the_newsrooms_own_program_fails_with_one_sentence() =>
        Assert.Equal((2, $"The database {Sentence}."), await RunAsync("services/Newsroom", "people", "first-link"));

    private async Task<(int ExitCode, string Output)> RunAsync(string program, params string[] arguments)
    {
        var start = new ProcessStartInfo("dotnet", [TestEnvironment.GetProgramPath(program), .. arguments])
        {
            WorkingDirectory = folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        foreach (var (name, value) in settings)
            start.Environment[name] = value;
        start.Environment["Data"] = Path.Combine(folder, "data");
        using var process = Process.Start(start)!;
        var output = Task.WhenAll(process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
        await process.WaitForExitAsync().WaitAsync(TestSite.DefaultTimeout);
        return (process.ExitCode, string.Concat(await output).Trim());
    }
}
