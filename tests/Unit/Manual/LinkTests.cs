using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Help;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;
using Xunit;

namespace Broadsheet.Tests.Unit.Manual;

/// <summary>Links to and within the documents work on GitHub, in the packages and in the newsroom's help.</summary>
public sealed partial class LinkTests
{
    [Fact]
    public void Links_between_documents_lead_to_existing_files_and_headings() =>
        AssertNone(
            from document in Document.All
            from link in document.ListLinks()
            where !Exists(link.Path, link.Anchor)
            select $"{document.Path}: {link.Path}#{link.Anchor}"
        );

    [Fact]
    public void The_manual_links_to_no_file_that_the_help_and_the_packages_lack() =>
        AssertNone(
            from document in Document.All
            where document.IsInManual || document.Path is "CHANGELOG.md" or "SECURITY.md"
            from link in document.ListLinks()
            where Document.Find(link.Path)?.IsInManual != true
            where !link.Path.StartsWith("docs/images/", StringComparison.Ordinal)
            select $"{document.Path}: {link.Path}"
        );

    [Fact]
    public void Every_page_of_the_manual_is_at_most_two_clicks_from_the_index()
    {
        var listed = Document.Index.ListLinks().Select(link => Document.Find(link.Path)).OfType<Document>().ToList();
        var reached = listed.Prepend(Document.Index).SelectMany(page => page.ListLinks()).Select(link => link.Path);

        var pages = Document.All.Where(document => document.IsInManual).Select(document => document.Path);

        AssertNone(pages.Except(reached.Append(Document.Index.Path)));
    }

    [Fact]
    public void The_help_has_exactly_the_pages_of_the_manual() =>
        Assert.Equal(
            Document.All.Where(document => document.IsInManual).Select(document => document.Path).Order(),
            EmbeddedManual.Pages.Select(page => "docs/" + page.File).Order()
        );

    // Such as <video> outside backticks, which would become an element of the help's page.
    [Fact]
    public void The_manual_has_no_HTML_but_comments() =>
        AssertNone(
            from document in Document.All
            where document.IsInManual
            from element in document.Syntax.Descendants()
            where element is HtmlInline or HtmlBlock { Type: not HtmlBlockType.Comment }
            select $"{document.Path}, line {element.Line + 1}"
        );

    [Fact]
    public void Code_and_configuration_cite_only_pages_that_exist()
    {
        string[] folders = ["services", "gateway", "deploy"];
        string[] others = ["docker-compose.yml", ".env.example"];
        var files = folders.SelectMany(Document.ListFiles).Concat(others.Select(Document.GetFullPath));

        AssertNone(
            from file in files
            where Path.GetExtension(file) is not (".js" or ".md" or ".webp" or ".png")
            from citation in Citation().Matches(File.ReadAllText(file))
            where !Exists(citation.Groups["path"].Value, citation.Groups["anchor"].Value)
            select $"{file}: {citation.Value}"
        );
    }

    [Theory]
    [InlineData(ManualUrl.LostData)]
    [InlineData(ManualUrl.FullDisk)]
    [InlineData(ManualUrl.ServiceDown)]
    [InlineData(ManualUrl.BrokerDown)]
    [InlineData(ManualUrl.OldReadModel)]
    public void A_message_leads_to_a_section_of_the_help(string url) =>
        Assert.Contains(url, EmbeddedManual.Pages.SelectMany(page => page.Sections).Select(section => section.Url));

    private static bool Exists(string path, string anchor) =>
        anchor is "" ? Path.Exists(Document.GetFullPath(path)) : Document.Find(path)?.Anchors.Contains(anchor) == true;

    private static void AssertNone(IEnumerable<string> faults)
    {
        var lines = faults.ToList();
        Assert.True(lines is [], string.Join('\n', lines));
    }

    [GeneratedRegex(@"(?<path>docs/[\w/.-]+\.md)(#(?<anchor>[\w-]+))?")]
    private static partial Regex Citation();
}
