using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Formats.Archives;
using Xunit;
using static Broadsheet.Tests.Unit.Formats.Archives.ExportSample;

namespace Broadsheet.Tests.Unit.Formats.Archives;

public sealed class WordPressPaywallTests
{
    private const string Guarded = "Open [sic]\n\n[restrict level=\"2\"]Closed[/restrict]";

    [Theory]
    [InlineData(Guarded, "colour", "<p>Open [sic]</p>")]
    [InlineData("Open[members]Closed[/members] and [restrict]more[/restrict]", "colour", "<p>Open</p>")]
    [InlineData("<p>Open</p><!-- wp:jetpack/paywall /--><p>Closed</p>", "_jetpack_newsletter_access", "<p>Open</p>")]
    [InlineData("<blockquote>[restrict]Closed[/restrict]</blockquote>[paywall]More", "colour", "")]
    [InlineData("Closed[/restrict] more", "colour", "")]
    [InlineData(Guarded, "_is_paid", "")]
    public void A_paid_post_gets_the_chosen_tier_and_its_public_start_as_teaser(
        string text,
        string field,
        string teaser
    )
    {
        var post = Read(text, Meta(field, "1"));
        var body = post.Clean();
        Assert.Equal(ArchiveState.Published, post.State);
        Assert.Equal(["patron"], post.Draft.RestrictedTo);
        Assert.Equal(teaser, body[..Math.Max(0, body.IndexOf(Paywall.Marker, StringComparison.Ordinal))]);
        Assert.Contains("Closed", body);
        Assert.DoesNotMatch("restrict|members|jetpack", body);
    }

    [Theory]
    [InlineData("[su_private]For the staff[/su_private]", "")]
    [InlineData(Guarded, "<wp:status>private</wp:status>")]
    [InlineData(Guarded, "<wp:post_type>page</wp:post_type>")]
    [InlineData("Open", $"<excerpt:encoded>{Guarded}</excerpt:encoded>")]
    public void Text_that_a_restriction_would_give_away_is_still_held(string text, string more) =>
        Assert.Equal(ArchiveState.Restricted, Read(text, more).State);

    [Fact]
    public void A_free_post_stays_free() => Assert.Null(Read("Open [sic]", Meta("_is_paid", "0")).Draft.RestrictedTo);

    private static ArchivePost Read(string text, string more)
    {
        using var file = new MemoryStream(Encoding.UTF8.GetBytes(Wxr(Item(1, text, more))));
        return Assert.Single(Archive.Open(file, new() { RestrictTo = "patron" }).Value!.List<ArchivePost>());
    }
}
