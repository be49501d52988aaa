using System.Text;
using Broadsheet.Rendering.Branding;
using Broadsheet.Site;
using Broadsheet.Site.Settings;
using Xunit;

namespace Broadsheet.Tests.Unit.Rendering;

/// <summary>The publication's files as editors and site generators save them.</summary>
public sealed class PublicationFolderTests : IDisposable
{
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("broadsheet-files-");

    public void Dispose() => folder.Delete(recursive: true);

    private string Write(string name, string text, int codePage = 65001)
    {
        var path = Path.Combine(folder.FullName, name);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        var encoding = CodePagesEncodingProvider.Instance.GetEncoding(codePage) ?? Encoding.GetEncoding(codePage);
        File.WriteAllBytes(path, encoding.GetBytes(text));
        return path;
    }

    private IReadOnlyList<HousePage> ReadPages(string language = "en") =>
        PublicationProfile.For(new SiteOptions { Pages = folder.FullName, Language = language }).Pages;

    [Theory]
    [InlineData("# Tarifs\n\nDéjà 5 €", 1252)]
    [InlineData("# Tarifs\r\n\r\nDéjà 5 €", 1200)]
    [InlineData("\uFEFF# Tarifs\n\nDéjà 5 €", 1201)]
    [InlineData("#\u00A0Tarifs\n\nDéjà 5 €", 65001)]
    [InlineData("#\u3000Tarifs\n\nDéjà 5 €", 65001)]
    [InlineData("---\nlayout: page\ntags:\n  - a\n---\n# Tarifs\n\nDéjà 5 €", 65001)]
    [InlineData("\uFEFF---\r\ntitle: \"Tarifs\"\r\ndraft: false\r\n---\r\nDéjà 5 €", 65001)]
    [InlineData("+++\ntitle = 'Tarifs'\n[menu]\n+++\nDéjà 5 €", 65001)]
    public void A_page_is_the_same_however_it_is_saved(string text, int codePage)
    {
        Write("prices.md", text, codePage);
        var page = Assert.Single(ReadPages());
        Assert.Equal(("Tarifs", "<p>Déjà 5 €</p>"), (page.Title, page.Body.ToString().Trim()));
    }

    [Fact]
    public void A_file_that_is_not_Unicode_is_in_the_code_page_of_its_language()
    {
        Write("about.md", "# О нас", 1251);
        Assert.Equal("О нас", Assert.Single(ReadPages("ru")).Title);
        var path = Write("publication.json", """{ "name": "Колокол", "language": "ru" }""", 1251);
        Assert.Equal("Колокол", PublicationFile.ReadSettings(path)["Site:Name"]);
    }

    [Theory]
    [InlineData("---\nWe moved.\n\n---\nMore")]
    [InlineData("---\nNote: We moved.\n\n---\nMore")]
    [InlineData("---\n- We moved.\n---\nMore")]
    [InlineData("---\nnote: We moved.")]
    public void Prose_after_a_rule_is_not_front_matter(string text)
    {
        Write("news.md", text);
        Assert.Contains("We moved.", Assert.Single(ReadPages()).Body.ToString());
    }

    [Fact]
    public void Drafts_and_hidden_files_are_not_pages()
    {
        Write("plan.md", "---\ndraft: true\n---\nSoon");
        Write("._about.md", "\0\u0005");
        Write("ABOUT.MD", "Us");
        Assert.Equal("/about", Assert.Single(ReadPages()).Path);
    }

    [Theory]
    [InlineData("\"color\": {}", "line 3: “color” is not a field of the file. Its fields are name, ")]
    [InlineData("\"sections\": [{}, { \"title\": 1 }]", "line 3: “title” is not a field of entry 2 of “sections”.")]
    [InlineData("\"sections\": [\"News\"]", "line 3: entry 1 of “sections” must be an object")]
    [InlineData("\"sections\": \"News\"", "line 3: “sections” must be a list")]
    [InlineData("\"colour\": \"#112233\"", "line 3: “colour” must be an object in { }. Its fields are light, dark.")]
    [InlineData("\"rights\": { \"en\": \"Ours\" }", "line 3: “rights” is a list or an object")]
    [InlineData("\"aiTraining\": \"no\"", "line 3: “aiTraining” is “no”: it must be true or false.")]
    [InlineData("\"name\": \"B\"", "line 3: “name” is in the file twice.")]
    [InlineData("“logo”: 1", "line 3, column 1: write names and texts in straight double quotes")]
    [InlineData("\"logo\": \"c:\\logo\"", "line 3, column 13: write a backslash twice")]
    [InlineData("\"logo\": \"a\"\n\"icon\": \"b\"", "line 4, column 1: this is not valid JSON.")]
    public void A_mistake_in_the_publication_file_is_told_with_its_line_and_field(string field, string expected)
    {
        var path = Write("publication.json", $"{{\n\"name\": \"A\",\n{field}\n}}");
        Assert.Contains(
            expected,
            Assert.Throws<InvalidDataException>(() => PublicationFile.ReadSettings(path)).Message
        );
    }

    [Fact]
    public void Well_known_files_are_served_and_texts_become_UTF_8()
    {
        Write(".well-known/security.txt", "\uFEFFContact: José", 1200);
        Write(".well-known/apple-app-site-association", "{}");
        Assert.Equal(
            [
                ("/.well-known/apple-app-site-association", "application/json; charset=utf-8", "{}"),
                ("/.well-known/security.txt", "text/plain; charset=utf-8", "Contact: José"),
            ],
            RootFileReader
                .Read(folder.FullName, "en")
                .Select(file => (file.Path, file.MediaType, Encoding.UTF8.GetString(file.Content)))
        );
    }
}
