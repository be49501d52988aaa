using System.Text.RegularExpressions;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Tests.Unit.Rules;
using Xunit;

namespace Broadsheet.Tests.Unit.Newsroom;

/// <summary>The page of an outage repeats a form, but none of its secrets.</summary>
public sealed partial class KeptFormTests
{
    [Fact]
    public void Every_password_field_of_the_newsroom_and_the_operators_pages_counts_as_a_secret()
    {
        var services = Path.Combine(ProjectReferenceTests.RepositoryRoot, "services");
        var markup = Directory
            .EnumerateFiles(Path.Combine(services, "Newsroom"), "*.razor", SearchOption.AllDirectories)
            .Select(File.ReadAllText)
            .Concat(SourceFile.All.Where(file => file.IsProduct).Select(file => string.Join('\n', file.Lines)));
        var names = markup
            .SelectMany(text => SecretField().Matches(text))
            .Select(field => field.Groups["name"].Value)
            .ToHashSet();

        Assert.Contains("webhookSecret", names);
        Assert.Subset(KeptForm.SecretLabels.Keys.ToHashSet(), names);
    }

    [GeneratedRegex(
        """<input(?=[^>]*(?:type="password"|one-time-code))[^>]*\sname="(?<name>\w+)"|(?:\.Secret\(|<SecretField Name=)"(?<name>\w+)"""
    )]
    private static partial Regex SecretField();
}
