using System.Text.Json.Nodes;
using Broadsheet.Tests.Unit.Rules;
using Xunit;

namespace Broadsheet.Tests.Unit.Deploy;

public sealed class DevContainerTests
{
    [Fact]
    public void The_dev_container_has_the_SDK_of_global_json()
    {
        var version = JsonNode.Parse(Read("global.json"))!["sdk"]!["version"]!.GetValue<string>();
        Assert.Equal($"mcr.microsoft.com/dotnet/sdk:{version}", GetImage("DOTNET_SDK_IMAGE"));
    }

    [Fact]
    public void The_dev_container_has_the_system_on_which_the_workflow_runs_the_tests() =>
        Assert.Contains($"image: {GetImage("NODE_IMAGE")}\n", Read(".github/workflows/ci.yml"));

    // A script with Windows line ends does not start in the container.
    [Fact]
    public void A_checkout_on_Windows_has_Unix_line_ends() =>
        Assert.Contains("* text=auto eol=lf\n", Read(".gitattributes"));

    private static string GetImage(string argument) =>
        Read(".devcontainer/Dockerfile")
            .Split('\n')
            .Single(line => line.StartsWith($"ARG {argument}=", StringComparison.Ordinal))
            .Split('=', '@')[1];

    private static string Read(string path) =>
        File.ReadAllText(Path.Combine(ProjectReferenceTests.RepositoryRoot, path));
}
