using Xunit;

namespace Broadsheet.Tests.Unit.Rules;

/// <summary>Folders of a project use each other in one direction, so each can be read after those it uses.</summary>
public sealed class FolderReferenceTests
{
    [Theory]
    [InlineData("gateway")]
    [InlineData("services/Ingestion")]
    [InlineData("services/Admin")]
    [InlineData("services/Newsroom")]
    [InlineData("services/Audience")]
    [InlineData("services/Transcoder")]
    [InlineData("services/Shared/Hosting")]
    [InlineData("services/Ingestion/Intake")]
    [InlineData("services/Ingestion/Sources")]
    public void No_folder_uses_one_that_uses_it(string project)
    {
        var files = SourceFile
            .All.Where(file =>
                file.Path.StartsWith(project + "/", StringComparison.Ordinal) && file.Namespace is not null
            )
            .ToList();
        var folders = files.Select(file => file.Namespace!).Distinct().ToHashSet();
        // Classes in the own folder of the project, or of one of its parts, register the components of those below.
        folders.ExceptWith([
            .. folders.Where(folder => folders.Any(other => other.StartsWith(folder + ".", StringComparison.Ordinal))),
        ]);
        Assert.NotEmpty(folders);
        var references = files
            .SelectMany(file => file.Lines.Select(line => (From: file.Namespace!, To: ReadUsing(line))))
            .Where(reference => reference.From != reference.To)
            .Where(reference => folders.Contains(reference.From) && folders.Contains(reference.To ?? ""))
            .ToHashSet();
        // Without circles, there is always a folder that uses no other of the rest.
        while (folders.FirstOrDefault(folder => references.All(reference => reference.From != folder)) is { } lowest)
        {
            folders.Remove(lowest);
            references.RemoveWhere(reference => reference.To == lowest);
        }
        Assert.True(
            folders.Count == 0,
            "Move a type, so that these folders no longer use each other in a circle:\n"
                + string.Join('\n', references.Select(reference => $"{reference.From} uses {reference.To}"))
        );
    }

    private static string? ReadUsing(string line) =>
        line.StartsWith("using ", StringComparison.Ordinal) ? line["using ".Length..].TrimEnd(';') : null;
}
