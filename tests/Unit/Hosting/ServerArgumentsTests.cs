using Broadsheet.Hosting.Settings;
using Broadsheet.Tests.Unit.Rules;
using Microsoft.Extensions.Configuration;
using Xunit;

namespace Broadsheet.Tests.Unit.Hosting;

/// <summary>Tells settings on a server's command line from unknown options and commands.</summary>
public sealed class ServerArgumentsTests
{
    [Theory]
    [InlineData("--Data status", "--Data=status")]
    [InlineData("--data help", "--data=help")]
    [InlineData("--Data=a Site:Name=b /urls=c /Data d", "--Data=a --Site:Name=b --urls=c --Data=d")]
    [InlineData("--no-samples --Data /srv/data --health", "--Data=/srv/data --health")]
    [InlineData(
        "--Site:Name a=b --Site:Sources:x -1 --health=live",
        "--Site:Name=a=b --Site:Sources:x=-1 --health=live"
    )]
    [InlineData("--Ingestion:ApiKey --x7Yz --Site:Name=--daily", "--Ingestion:ApiKey=--x7Yz --Site:Name=--daily")]
    [InlineData("--environment Staging --HTTP_PORTS=80", "--environment=Staging --HTTP_PORTS=80")]
    [InlineData("--OTEL_SERVICE_NAME=a --Later:Release=", "--OTEL_SERVICE_NAME=a --Later:Release=")]
    [InlineData("-- --Data=a", "--Data=a")]
    [InlineData("--theme a --samples --theme=b", "--Rendering:ThemeFolder=a --Rendering:ThemeFolder=b")]
    public void Every_spelling_of_a_setting_is_accepted(string line, string settings)
    {
        var arguments = Read(line);
        Assert.Null(arguments.FindError([]));
        Assert.False(arguments.AsksForHelp);
        Assert.Equal(settings.Split(' '), arguments.Settings);
    }

    [Fact]
    public void Every_setting_of_the_manual_is_accepted()
    {
        var names = File.ReadLines(Path.Combine(ProjectReferenceTests.RepositoryRoot, "docs/settings.md"))
            .Where(line => line.StartsWith("| `", StringComparison.Ordinal))
            .Select(line => line.Split('`')[1].Replace("__", ":").Replace("ASPNETCORE_", ""))
            .ToList();
        Assert.Contains("DataShared", names);
        Assert.All(names, name => Assert.Null(Read($"--{name}=a").FindError([])));
    }

    [Theory]
    [InlineData("backup /srv/backup", "Unknown command “backup”.")]
    [InlineData("--Data a poeple", "Unknown command “poeple”. Did you mean “people”?")]
    [InlineData("help poeple", "Unknown command “poeple”. Did you mean “people”?")]
    [InlineData("--Dta a", "Unknown option “--Dta”. Did you mean “--Data”?")]
    [InlineData("Secrest=hidden", "Unknown option “Secrest”. Did you mean “--Secrets”?")]
    [InlineData("--port=9000", "Unknown option “--port”.")]
    [InlineData("-v", "Unknown option “-v”.")]
    [InlineData("--samples=false", "--samples takes no value.")]
    [InlineData("--theme", "--theme needs a value. If the value begins with two dashes, write --theme=VALUE.")]
    public void A_wrong_word_is_named_with_the_nearest_right_one(string line, string error) =>
        Assert.Equal(error, Read(line).FindError(["people"]));

    [Theory]
    [InlineData("--ConnectionStrings__MongoDB=a", "--ConnectionStrings:MongoDB=VALUE")]
    [InlineData("ASPNETCORE_URLS=a", "--URLS=VALUE")]
    public void The_name_of_an_environment_variable_is_translated(string line, string advice) =>
        Assert.Contains(advice, Read(line).FindError([]));

    [Theory]
    [InlineData("--bogus")]
    [InlineData("--bogus=1")]
    public void An_unknown_option_is_rejected_in_each_position(string unknown)
    {
        string[] words = ["people", "recover", "a@example.org", "--Data", "a", "--samples", "--Site:Name=b"];
        Assert.Null(Read(string.Join(' ', words)).FindError(["people"]));
        for (var position = 0; position <= words.Length; position++)
        {
            var line = string.Join(' ', [.. words[..position], unknown, .. words[position..]]);
            Assert.True(Read(line).FindError(["people"]) is not null, line);
        }
    }

    [Theory]
    [InlineData("people recover a=b@example.org", "a=b@example.org")]
    [InlineData("--Data a people recover -- -a@example.org", "-a@example.org")]
    public void An_argument_may_resemble_a_setting(string line, string argument)
    {
        Assert.Null(Read(line).FindError(["people"]));
        Assert.Equal(["people", "recover", argument], Read(line).Words);
    }

    [Theory]
    [InlineData("help")]
    [InlineData("people help")]
    [InlineData("--Data --help")]
    [InlineData("--bogus 1 -h")]
    public void Help_is_given_wherever_it_is_asked_for(string line)
    {
        Assert.Null(Read(line).FindError(["people"]));
        Assert.True(Read(line).AsksForHelp);
    }

    [Fact]
    public void A_misspelt_section_is_noticed_but_not_that_of_another_service()
    {
        var configuration = new ConfigurationBuilder()
            .AddInMemoryCollection([new("Sites:Other", "not from the command line")])
            .AddCommandLine(["--Stie:Name=a", "--site:Name=a", "--Stripe:Key=a", "--Data=a", "--ConnectionString:S3=a"])
            .Build();
        Assert.Equal(
            ["ConnectionString:S3", "Stie:Name"],
            SettingsCheck.FindInMisspeltSections(configuration, ["Site", "Database"])
        );
    }

    private static ServerArguments Read(string line) =>
        ServerArguments.Read(
            line.Split(' '),
            ["--samples"],
            new Dictionary<string, string> { ["--theme"] = "Rendering:ThemeFolder" }
        );
}
