using Broadsheet.Site.Languages;
using Xunit;

namespace Broadsheet.Tests.Unit.Localization;

/// <summary>In the expected texts, a tilde stands for a no-break space.</summary>
public sealed class TypographyTests
{
    [Theory]
    [InlineData("Il dit « l'eau » : où ? Ici ; oui !", "Il dit «~l'eau~»~: où~? Ici~; oui~!")]
    [InlineData("<a href='/a'>Sète</a> : <b>quoi ?</b>", "<a href='/a'>Sète</a>~: <b>quoi~?</b>")]
    [InlineData("<pre class=\"a\">a ? b</pre> oui ?", "<pre class=\"a\">a ? b</pre> oui~?")]
    [InlineData("<b>Sète </b>: <i>oui </i>non", "<b>Sète~</b>: <i>oui </i>non")]
    public void A_space_beside_French_punctuation_does_not_break(string html, string expected) =>
        Assert.Equal(Wrap(expected.Replace('~', '\u00A0')), Typography.BindHtml(Wrap(html)));

    [Theory]
    [InlineData("À 18:56, https://a.example/?q=1 et ?page=2, :root. Quoi?")]
    [InlineData("<code>a ? b : c ;</code><script>a ? b : c</script><textarea>Quoi ?</textarea>")]
    [InlineData("<img alt=\"a > b ? oui\" title='Quoi ?'><option>Quoi ?</option>")]
    [InlineData("<a title=\"jamais fermé ?")]
    public void Code_URLs_times_and_the_values_of_forms_stay(string html) =>
        Assert.Equal(Wrap(html), Typography.BindHtml(Wrap(html)));

    [Fact]
    public void Other_languages_are_left_alone()
    {
        Assert.Equal("<p lang=\"en\">What ?</p>", Typography.BindHtml("<p lang=\"en\">What ?</p>"));
        Assert.Equal("What ?", Typography.BindText("What ?", "fry"));
        Assert.Equal("Post: Sign in", Typography.Label("en", "Post", "Sign in"));
        Assert.Equal("Thau\u00A0: Se connecter", Typography.Label("fr-CA", "Thau", "Se connecter"));
    }

    [Fact]
    public void A_part_of_a_mail_follows_the_language_of_the_mail()
    {
        Assert.Equal("<p>Quoi\u00A0?</p><code>a ?</code>", Typography.BindHtml("<p>Quoi ?</p><code>a ?</code>", "fr"));
        Assert.Equal("<p>What ?</p>", Typography.BindHtml("<p>What ?</p>", "en"));
    }

    private static string Wrap(string html) => "<p lang=\"fr\">" + html;
}
