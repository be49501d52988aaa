using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Templates;
using Broadsheet.Rendering.Themes.Checks;
using Broadsheet.Rendering.Views;
using Broadsheet.Tests.Unit.Rendering;
using Broadsheet.Tests.Unit.Rules;
using Xunit;

namespace Broadsheet.Tests.Unit.Themes;

public sealed class ThemeDataTests
{
    [Theory]
    [InlineData("de", "local_date: '%A, %-d. %b %Y %H:%M %%d'", "Freitag, 3. Okt. 2025 09:05 %d")]
    [InlineData("ru", "local_date: '%d %B'", "03 октября")]
    [InlineData("sv", "local_date: '%A'", "fredag")]
    [InlineData("fa", "local_date: '%A %-d %B %Y'", "جمعه ۱۱ مهر ۱۴۰۴")]
    [InlineData("de", "date: '%A %B'", "Friday October")]
    public void Only_local_date_follows_the_language(string language, string filter, string expected)
    {
        var article = SampleContent.CreateBare(1, language) with
        {
            FirstPublished = new(2025, 10, 3, 9, 5, 0, TimeSpan.Zero),
        };
        Assert.Equal(expected, Render(article, "{{ article.published | " + filter + " }}"));
    }

    [Fact]
    public void A_lead_takes_the_themes_crop_and_keeps_its_caption_credit_or_video()
    {
        const string Template = "{{ article | lead_tag: 'full', ratio: 'square', sizes: '100vw' }}";
        var article = SampleContent.CreateFull(1, "en");
        article = article with { Pictures = [article.Pictures[0] with { Caption = "The quay", Credit = "Velde" }] };
        var video = article with { Videos = [new() { Address = "https://example.org/a.mp4" }] };

        Assert.Matches(
            "(?s)sizes=.100vw. width=.900. height=.900.*fetchpriority.*The quay.*Velde",
            Render(article, Template)
        );
        Assert.Contains("<video", Render(video, Template));
        Assert.Matches("^/media/a+/.*jpg$", Render(article, "{{ article.picture.url }}"));
    }

    [Fact]
    public void An_unknown_name_in_a_component_is_an_error_but_an_absent_value_is_not()
    {
        string? absent = null;
        Assert.Throws<TemplateException>(() => Component.Render("account-link", new { Url = "/" }));
        Assert.Throws<TemplateException>(() =>
            Component.Render("legal-links", new { Links = new[] { new { Url = "/" } } })
        );
        Assert.False(Component.Render("account-link", new { Url = "/", Label = absent }).IsEmpty);
        Assert.False(
            Component.Render("legal-links", new { Links = new[] { new { Url = "/", Name = absent } } }).IsEmpty
        );
    }

    // Fluid does not report a missing key of a dictionary.
    [Fact]
    public void Components_name_only_interface_text_that_exists()
    {
        var keys = Directory
            .GetFiles(Path.Combine(ProjectReferenceTests.RepositoryRoot, "services/Rendering/Components"))
            .SelectMany(path => Regex.Matches(File.ReadAllText(path), @"(?<![\w.])text\.(\w+)"))
            .Select(match => match.Groups[1].Value)
            .ToList();
        Assert.NotEmpty(keys);
        Assert.Empty(keys.Except(TemplateText.For(UiStrings.FindOrEnglish("en")).Keys));
    }

    private static string Render(Article article, string template)
    {
        var context = new PageContext(new() { Language = article.Language }, [])
        {
            Theme = TestThemes.Parse(("templates/layout.liquid", template)),
        };
        return PageLayout.Render(context, ArticleView.Render(context, article, new())).AsText();
    }
}
