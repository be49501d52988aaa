using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Site.Addresses;
using Xunit;

namespace Broadsheet.Tests.Unit.Publication;

public sealed class AddressRulesTests
{
    private const string Real = "https://news.example";
    private const string Other = "https://other.example";

    private static readonly AddressRecord Moved = AddressRules.Visit(
        Start(Real),
        new() { Address = Other, MovedTo = Other }
    );

    [Theory]
    [InlineData(Real, "https://NEWS.example:443/", SiteRole.Original)]
    [InlineData("http://news.example:8080", Real, SiteRole.Original)]
    [InlineData("https://bücher.example", "https://xn--bcher-kva.example", SiteRole.Original)]
    [InlineData(Real, "https://staging.news.example", SiteRole.Undecided)]
    [InlineData(Real, "https://news.example:8443", SiteRole.Undecided)]
    [InlineData(Real, "http://news.example:8081", SiteRole.Undecided)]
    [InlineData(Real, "", SiteRole.Undecided)]
    public void Only_another_host_or_port_raises_the_question(string before, string now, SiteRole role) =>
        Assert.Equal(role, AddressRules.GetRole(Start(before), new() { Address = now }));

    [Fact]
    public void Settings_answer_in_advance_but_a_copied_answer_does_not_count()
    {
        Assert.Equal(SiteRole.Copy, AddressRules.GetRole(null, new() { IsCopy = true }));
        Assert.Equal(SiteRole.Copy, AddressRules.GetRole(Start(Real), new() { Address = Real, IsCopy = true }));
        Assert.Equal(SiteRole.Original, AddressRules.GetRole(Start(Real), new() { Address = Other, MovedTo = Other }));
        Assert.Equal(SiteRole.Undecided, AddressRules.GetRole(Start(Real), new() { Address = Other, MovedTo = Real }));
    }

    [Theory]
    [InlineData(Real)]
    [InlineData(Other)]
    public void Data_that_has_run_as_a_copy_becomes_real_only_by_an_answer(string firstAddress)
    {
        var tried = AddressRules.Visit(Start(firstAddress), new() { Address = Other, IsCopy = true });
        var real = new SiteOptions { Address = Real };

        Assert.Equal(SiteRole.Copy, AddressRules.GetRole(tried, new() { Address = Other }));
        Assert.Contains("comes from " + Other, new SiteAddresses(tried, real).Report.Describe());
        Assert.Equal(SiteRole.Undecided, AddressRules.GetRole(AddressRules.Restore(Start(Real), tried), real));
        Assert.Equal(SiteRole.Original, AddressRules.GetRole(AddressRules.Move(tried, real), real));
    }

    [Fact]
    public void The_backup_of_the_real_site_does_not_clear_data_that_may_be_a_copy()
    {
        var restored = AddressRules.Restore(Start(Real) with { IsInDoubt = true }, Start(Real));

        Assert.Equal(SiteRole.Undecided, AddressRules.GetRole(restored, new() { Address = Real }));
    }

    [Fact]
    public void A_later_backup_raises_the_question_again_unless_somebody_has_answered_it()
    {
        var site = new SiteOptions { Address = Other };
        var moved = AddressRules.Move(Start(Real), site);

        Assert.Equal(SiteRole.Undecided, Restore(moved));
        Assert.Equal(SiteRole.Original, Restore(moved with { MovedFrom = Real }));

        SiteRole Restore(AddressRecord own) => AddressRules.GetRole(AddressRules.Restore(own, Start(Real)), site);
    }

    [Theory]
    [InlineData("http://localhost:8080", Other)]
    [InlineData(Real, Real)]
    public void Ids_begin_with_the_first_public_address(string first, string start) =>
        Assert.Equal(
            start + "/a",
            new SiteAddresses(Start(first), new() { Address = Other, MovedTo = Other }).GetId("/a")
        );

    [Fact]
    public void A_setting_names_the_address_that_earlier_data_does_not_remember()
    {
        var addresses = new SiteAddresses(null, new() { Address = Other, FormerAddresses = { Real + "/" } });

        Assert.Equal(Real + "/a", addresses.GetId("/a"));
        Assert.Equal(Other + "/a", addresses.Links.Update(Real + "/a"));
    }

    [Theory]
    [InlineData("URL", true)]
    [InlineData("<a href=\"URL?p=1\">URL</a>", true)]
    [InlineData("""{"body":"<img src=\"URL/a\">","css":"url('URL/b')"}""", true)]
    [InlineData("URL.org/a", false)]
    [InlineData("URL:8443/a", false)]
    [InlineData("URL@elsewhere.example/", false)]
    [InlineData("https://archive.example/2020/URL/a?from=URL/", false)]
    [InlineData("<p>URL/ was our address, not URL/a.</p>", false)]
    public void Only_links_to_a_former_address_follow_the_site(string text, bool follows) =>
        Assert.Equal(
            text.Replace("URL", follows ? Other : Real),
            new OwnLinks(Other, [Real]).Update(text.Replace("URL", Real))
        );

    [Theory]
    [InlineData(Other, Other)]
    [InlineData("http://localhost:8080", Real)]
    public void A_link_in_the_settings_follows_the_site_only_to_HTTPS(string address, string expected)
    {
        var settings = new SiteRecord
        {
            Kind = SiteRecordKinds.Settings,
            Key = "site",
            Json = $"[\"{Real}/a\"]",
        };
        Assert.Equal($"[\"{expected}/a\"]", new OwnLinks(address, [Real]).Update(settings).Json);
    }

    [Theory]
    [InlineData("/donate", false)]
    [InlineData("", false)]
    [InlineData("/media/press-kit.pdf", false)]
    [InlineData("/news/2026/05/03/our-new-building", false)]
    [InlineData("/articles/abcdefgh23456777-and-more", false)]
    [InlineData("/media/0123456789abcdef0123456789abcdef/320.jpg", true)]
    [InlineData("/fa/_live/news", true)]
    [InlineData("/articles/abcdefgh23456777", true)]
    [InlineData("/world/europe/2026/05/03/ferry-abcdefgh23456777#top", true)]
    public void Only_the_sites_own_content_follows_from_a_forgotten_address(string path, bool follows)
    {
        var links = new SiteAddresses(Forget(Moved, Real), new() { Address = Other }).Links;

        Assert.Equal($"<a href=\"{(follows ? Other : Real)}{path}\">", links.Update($"<a href=\"{Real}{path}\">"));
    }

    [Theory]
    [InlineData("https://OTHER.example/", "site.addressInUse")]
    [InlineData("https://news.example.org", "site.addressUnknown")]
    [InlineData("https://news.example/about", "site.addressUnknown")]
    [InlineData("news.example", "site.addressUnknown")]
    [InlineData("http://news.example", "site.addressDeclared")]
    public void The_present_an_unknown_and_a_configured_address_cannot_be_forgotten(string url, string code) =>
        Assert.Equal(
            code,
            AddressRules.Forget(Moved, url, new() { Address = Other, FormerAddresses = { Real } }).Problem?.Code
        );

    [Fact]
    public void An_address_is_forgotten_in_each_spelling_until_the_configuration_names_it_again()
    {
        var forgotten = Forget(Moved with { Known = ["http://news.example", .. Moved.Known] }, "https://NEWS.example/");
        var site = new SiteOptions { Address = Other };

        Assert.Empty(new SiteAddresses(forgotten, site).Report.FormerAddresses);
        Assert.Empty(new SiteAddresses(AddressRules.Restore(forgotten, Moved), site).PublicFormer);
        Assert.Empty(new SiteAddresses(AddressRules.Restore(Start(Other), forgotten), site).PublicFormer);
        site.FormerAddresses.Add(Real);
        Assert.Equal([Real], new SiteAddresses(forgotten, site).Report.FormerAddresses);
    }

    [Fact]
    public void Forgetting_changes_neither_the_ids_nor_the_hold()
    {
        var site = new SiteOptions { Address = Other };

        Assert.Equal(Real + "/a", new SiteAddresses(Forget(Moved, Real), site).GetId("/a"));
        Assert.Equal(SiteRole.Undecided, AddressRules.GetRole(Forget(Start(Real), Real), site));
    }

    private static AddressRecord Forget(AddressRecord record, string url) =>
        AddressRules.Forget(record, url, new() { Address = Other }).Value!;

    private static AddressRecord Start(string address) => AddressRules.Visit(null, new() { Address = address });
}
