using Broadsheet.Site.Addresses;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Newsletters;

/// <summary>Newsletters bring mirrors to readers who cannot reach the site.</summary>
public sealed class MirrorMailTests(MailSite site) : MailTestBase(site)
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_newsletter_links_to_its_article_on_working_mirrors_only_if_it_is_set_to(bool namesMirrors)
    {
        await ReplaceNewsletterAsync(new { namesMirrors });
        await Letter.AddReadersAsync("reader");
        await Site.ExpectAsync("the mirror", async () =>
            (await Site.GetTextAsync(MirrorList.Path)).Contains(Site.Mirror.Authority)
        );

        var path = await Site.WaitForPathAsync((await Letter.SendAsync()).Id);

        var mail = Assert.Single(Mails);
        Assert.Equal(namesMirrors, mail.HtmlBody!.Contains($"href=\"{Site.Mirror}{path[1..]}\""));
        Assert.Equal(namesMirrors, mail.TextBody!.Contains(Site.Mirror + path[1..]));
        Assert.DoesNotContain(Site.Mirror + "_account", mail.HtmlBody);
        Assert.DoesNotContain(Shapes.TestSite.UnreachableMirror, mail.HtmlBody);
    }
}
