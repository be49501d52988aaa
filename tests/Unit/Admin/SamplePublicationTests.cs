using System.Text.Json.Nodes;
using Broadsheet.Admin.Samples;
using Broadsheet.Tests.Unit.Rules;
using Microsoft.Extensions.Configuration;
using Xunit;

namespace Broadsheet.Tests.Unit.Admin;

/// <summary>Removing the files of the sample publication.</summary>
public sealed class SamplePublicationTests : IDisposable
{
    private const string Photo = "authors/author-mara-velde.webp";

    private readonly string folder = Directory.CreateTempSubdirectory("broadsheet-samples-").FullName;
    private readonly SamplePublication publication;

    public SamplePublicationTests()
    {
        Copy("publication.json", "publication.json");
        Copy("pages/about.md", "pages/about.md");
        Copy("pages/contact.md", "pages/contact.md");
        Copy("samples/pictures/author-mara-velde.webp", Photo);
        publication = new(new ConfigurationBuilder().AddInMemoryCollection([new("Publication", folder)]).Build());
    }

    private string Settings => Path.Combine(folder, "publication.json");

    [Fact]
    public void An_edited_page_and_a_page_of_ones_own_stay()
    {
        File.AppendAllText(Path.Combine(folder, "pages/about.md"), "Ours.");
        File.WriteAllText(Path.Combine(folder, "pages/jobs.md"), "# Jobs");

        var report = publication.Remove().Value!;

        Assert.Equal(["publication.json", Photo, "pages/contact.md"], report.Files);
        Assert.Equal(["pages/about.md"], report.KeptFiles);
        Assert.False(report.NeedsRestart);
        Assert.Equal(["about.md", "jobs.md"], ListFiles());
    }

    [Theory]
    [InlineData("\"name\": \"The Oster Courier\"", "\"name\": \"The Bell\"")]
    [InlineData("\"timeZone\"", "/* ours */ \"timeZone\"")]
    [InlineData("\"timeZone\"", "\"aiTraining\": false, \"timeZone\"")]
    [InlineData("\"timeZone\": \"UTC\",", "")]
    public void An_edited_publication_file_stays_with_the_photographs_that_it_names(string sample, string own)
    {
        var edited = File.ReadAllText(Settings).Replace(sample, own, StringComparison.Ordinal);
        File.WriteAllText(Settings, edited);

        var report = publication.Remove().Value!;

        Assert.Equal(edited, File.ReadAllText(Settings));
        Assert.Equal(["author-mara-velde.webp", "publication.json"], ListFiles());
        Assert.Contains("authors", report.SampleFields);
    }

    [Fact]
    public void A_publication_file_that_is_half_edited_stays()
    {
        File.AppendAllText(Settings, "{");

        Assert.Contains("publication.json", publication.Remove().Value!.KeptFiles);
        Assert.True(File.Exists(Settings));
    }

    [Fact]
    public void The_publication_file_of_the_first_release_goes()
    {
        var settings = JsonNode.Parse(File.ReadAllText(Settings))!.AsObject();
        settings.Remove("authors");
        File.WriteAllText(Settings, settings.ToJsonString());

        publication.Remove();

        Assert.Empty(ListFiles());
    }

    public void Dispose() => Directory.Delete(folder, recursive: true);

    private IEnumerable<string?> ListFiles() =>
        Directory.GetFiles(folder, "*", SearchOption.AllDirectories).Select(Path.GetFileName).Order();

    private void Copy(string source, string target)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(Path.Combine(folder, target))!);
        File.Copy(Path.Combine(ProjectReferenceTests.RepositoryRoot, "deploy", source), Path.Combine(folder, target));
    }
}
