using System.Net;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Newsletters;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Members;

/// <summary>Readers sign in, manage their accounts, hold grants and give articles.</summary>
public sealed class ReaderAccountTests(MemberSite site) : MemberTestBase(site)
{
    private const string SignIn = "/_account/sign-in";

    [Fact]
    public async Task A_scanner_that_submits_the_link_gets_no_session_and_the_reader_still_gets_in()
    {
        var (reader, scanner) = (CreateReader(), CreateReader());
        await reader.RequestCodeAsync("?article=abc234");
        await scanner.RequestCodeAsync();
        var link = TestNewsletter.FindLink(Assert.Single(Site.Relay.ListTo(reader.Email)), "sign-in");
        var token = ("token", link.Split("token=")[1]);

        Assert.Contains("name=\"code\"", await scanner.Browser.GetPageAsync(link));
        for (var round = 0; round < 6; round++)
            Assert.Equal(400, await PostAsync(scanner, link, token, ("code", GetWrongCode(reader))));
        Assert.Null(scanner.Session);
        Assert.Equal("[]", await SearchAsync(reader.Email));

        Assert.Contains(token.Item2, await reader.Browser.GetPageAsync(link));
        Assert.Null(reader.Session);
        Assert.Equal("/articles/abc234", await reader.Browser.SubmitAsync(link, token));
        Assert.Equal(Free, await reader.ReadLevelsAsync());
        Assert.Equal(400, await PostAsync(reader, link, token));
    }

    [Theory, Trait("level", "quick")]
    [InlineData(4, 0, 302)]
    [InlineData(5, 0, 400)]
    [InlineData(0, 31, 400)]
    public async Task A_code_works_in_any_browser_for_five_tries_and_half_an_hour(int guesses, int minutes, int status)
    {
        var (reader, other) = (CreateReader(), CreateReader());
        var form = await reader.RequestCodeAsync();
        await Task.WhenAll(
            Enumerable.Range(0, guesses).Select(_ => PostAsync(other, form, ("code", GetWrongCode(reader))))
        );
        await Site.AdvanceAsync(TimeSpan.FromMinutes(minutes));

        var inPersian = string.Join(' ', reader.Code.Select(digit => (char)(digit - '0' + '۰')));
        Assert.Equal(status, await PostAsync(other, form, ("code", inPersian)));
    }

    [Fact]
    public async Task Known_and_unknown_addresses_get_the_same_answer_and_bots_cannot_flood_them()
    {
        var (known, unknown) = (CreateReader(), CreateReader());
        await known.GrantAsync(MemberSite.Tier);
        foreach (var status in (int[])[302, 302, 302, 302, 429])
        {
            var answer = await AskAsync(known);
            Assert.Equal((status, answer.Page), await AskAsync(unknown));
            Assert.Equal(status, answer.Status);
        }
        Assert.Equal(429, await PostAsync(unknown, SignIn, ("email", unknown.Email.Replace("@", "+1@"))));
        Assert.Equal(4, Site.Relay.ListTo(unknown.Email).Count);

        static async Task<(int Status, string Page)> AskAsync(TestMember reader)
        {
            var (status, page) = await reader.Browser.SendFormAsync(SignIn, ("email", reader.Email));
            return (status, Regex.Replace(page.Split("<main")[1].Replace(reader.Email, ""), @";id=[\w-]+", ""));
        }
    }

    [Fact]
    public async Task A_reader_is_told_of_a_mistyped_address_and_of_a_relay_that_is_down()
    {
        var reader = CreateReader();
        var (status, page) = await reader.Browser.SendFormAsync(SignIn, ("email", DeskForms.Markup));
        Assert.Equal(400, status);
        Assert.DoesNotContain("<i id=injected>", page);
        Site.Relay.Answer("GREETING", "421 4.3.2 busy");
        Assert.Equal(503, await PostAsync(reader, SignIn, ("email", reader.Email)));
    }

    [Fact]
    public async Task A_session_counts_neither_in_the_newsroom_nor_on_a_mirror_nor_for_another_sites_form()
    {
        var reader = CreateReader();
        Assert.Equal(Me + "?language=en", await reader.SignInAsync("?article=//other.example&next=//other.example"));
        Assert.True(reader.Browser.Cookies.GetAllCookies()["reader"] is { HttpOnly: true, Path: "/" });
        reader.Browser.Cookies.Add(Site.Address, new Cookie("newsroom-session", reader.Session));
        Assert.Equal(HttpStatusCode.Redirect, (await reader.Browser.Http.GetAsync("/newsroom")).StatusCode);
        using var desk = await OpenDeskAsync();
        Assert.Empty(
            (
                await TestMember.QueryAsync(Site, new(desk.Cookies.GetAllCookies()["newsroom-session"]!.Value, null))
            ).Levels
        );

        using var mirror = new NewsroomClient(Site.Mirror);
        Assert.Equal(new Uri(Site.Address, Me), (await mirror.Http.GetAsync(Me)).Headers.Location);
        Assert.Equal(404, (await mirror.SendFormAsync(SignIn, ("email", reader.Email))).Status);

        reader.Browser.Http.DefaultRequestHeaders.Add("Sec-Fetch-Site", "cross-site");
        foreach (var path in "me/erase me/sign-out me/address sign-in/code gift join donate".Split())
            Assert.Equal(403, await PostAsync(reader, "/_account/" + path));
        Assert.Equal(Free, await reader.ReadLevelsAsync());
    }

    [Fact]
    public async Task A_site_without_accounts_has_no_link_no_page_and_no_cookie()
    {
        await using var empty = new MemberSite();
        await empty.InitializeAsync();
        await MemberSite.AddOffersAsync(empty);
        Assert.Contains(Me, await empty.GetTextAsync("/"));
        await ApiCall.SendAsync(
            empty,
            "PATCH /api/site/settings",
            new { tiers = Array.Empty<object>(), donationCurrency = "" }
        );

        using var reader = new TestMember(empty, empty.Relay);
        foreach (var path in "me sign-in join gift donate".Split())
            Assert.Equal(404, await ApiCall.GetStatusAsync(empty, "/_account/" + path));
        Assert.Equal(404, await PostAsync(reader, SignIn, ("email", reader.Email)));
        Assert.DoesNotContain("class=\"reader-links", await reader.Browser.GetPageAsync("/"));
        Assert.Empty(reader.Browser.Cookies.GetAllCookies());
    }

    [Fact]
    public async Task A_reader_signs_out_another_browser_and_then_this_one()
    {
        var laptop = await SignInAsync();
        var (phone, stranger, cookie) = (await SignInAsync(laptop.Email), await SignInAsync(), laptop.Session);
        var id = ("id", Regex.Match(await laptop.Browser.GetPageAsync(Me), "value=\"(\\w{64})\"").Groups[1].Value);
        await stranger.Browser.SubmitAsync(Me + "/sign-out", id);
        Assert.Equal(Free, await phone.ReadLevelsAsync());

        await laptop.Browser.SubmitAsync(Me + "/sign-out", id);
        Assert.Equal(("", Free), (await phone.ReadLevelsAsync(), await laptop.ReadLevelsAsync()));
        await laptop.Browser.SubmitAsync(Me + "/sign-out");
        Assert.Null(laptop.Session);
        Assert.Empty((await TestMember.QueryAsync(Site, new(cookie, null))).Levels);
    }

    [Fact]
    public async Task An_account_moves_only_to_a_confirmed_address_that_has_none()
    {
        using var letter = await TestNewsletter.CreateAsync(Site);
        var (reader, taken, next) = (await SignInAsync(), await SignInAsync(), CreateReader(letter.GetAddress("next")));
        await reader.GrantAsync(MemberSite.Tier);
        await reader.Browser.SubmitAsync(Me + "/newsletters", ("newsletter", letter.Id));
        var form = await reader.Browser.SubmitAsync(Me + "/address", ("email", taken.Email));
        Assert.Equal(409, await PostAsync(reader, form, ("code", taken.Code)));

        form = await reader.Browser.SubmitAsync(Me + "/address", ("email", next.Email));
        Assert.Equal(403, await PostAsync(next, form, ("code", next.Code)));
        await reader.Browser.SubmitAsync(form, ("code", next.Code));

        Assert.Empty(Collections.FindWord(Site.Data, reader.Email));
        Assert.Contains(",true,", await letter.FindReaderAsync("next"));
        Assert.Equal(Paid, await (await SignInAsync(next.Email)).ReadLevelsAsync());
        Assert.Equal(Free, await (await SignInAsync(reader.Email)).ReadLevelsAsync());
    }

    [Fact]
    public async Task A_forwarded_newsletter_neither_opens_nor_erases_the_account_but_its_owner_can()
    {
        using var letter = await TestNewsletter.CreateAsync(Site);
        var (reader, friend) = (await SignInAsync(), CreateReader());
        await reader.GrantAsync(MemberSite.Tier);
        await reader.Browser.SubmitAsync(Me + "/newsletters", ("newsletter", letter.Id));
        await letter.SendAsync();
        var manage = TestNewsletter.FindLink(Site.Relay.ListTo(reader.Email)[^1], "manage");

        Assert.DoesNotContain("Supporter", await friend.Browser.GetPageAsync(manage));
        Assert.DoesNotContain(MemberSite.Tier, await friend.Browser.GetPageAsync(manage.Replace("manage", "export")));
        Assert.Equal(403, await PostAsync(friend, manage.Replace("manage", "erase")));
        Assert.Empty(friend.Browser.Cookies.GetAllCookies());

        Assert.Contains(MemberSite.Tier, await reader.Browser.GetPageAsync(Me + "/export"));
        var (phone, id) = (await SignInAsync(reader.Email), (await reader.ReadAsync())["id"]!);
        await reader.RequestCodeAsync();
        Assert.Equal(200, await PostAsync(reader, Me + "/erase"));
        Assert.Equal("", await phone.ReadLevelsAsync());
        Assert.Empty(Collections.FindWord(Site.Data, reader.Email));
        // The grant's audit entry is kept for a second delivery.
        await Site.AdvanceAsync(TimeSpan.FromMinutes(1));
        Assert.Equal(["audit", "erasedPeople", "members"], Collections.FindWord(Site.Data, id).Order());
        Assert.Equal(Free, await (await SignInAsync(reader.Email)).ReadLevelsAsync());
    }

    [Fact]
    public async Task A_grant_needs_the_scope_members_ends_on_time_and_is_audited_without_the_address()
    {
        var reader = await SignInAsync();
        var (id, end) = ((await reader.ReadAsync())["id"]!, Site.Now.AddHours(1));
        var put = $"PUT /api/members/{id}/grants/supporter";
        var own = await ApiCall.CreateKeyAsync(Site, new { scopes = "members".Split() });
        var other = await ApiCall.CreateKeyAsync(Site, new { scopes = "read write kill operate".Split() });
        Assert.Equal(403, (await ApiCall.SendAsync(Site, put, new { end }, other)).Status);
        Assert.Equal(403, (await ApiCall.SendAsync(Site, "GET /api/members/" + id, null, other)).Status);
        Assert.Equal(404, (await ApiCall.SendAsync(Site, put + "s", new { end }, own)).Status);
        Assert.Equal(400, (await ApiCall.SendAsync(Site, put, new { end = Site.Now.AddDays(-1) }, own)).Status);
        Assert.Equal(400, (await ApiCall.SendAsync(Site, put, new { ends = end }, own)).Status);

        Assert.Equal("Api", (await ApiCall.SendAsync(Site, put, new { end }, own))["grants.0.origin"]);
        Assert.Equal(Paid, await reader.ReadLevelsAsync());
        await Site.AdvancePastAsync(end);
        Assert.Equal(Free, await reader.ReadLevelsAsync());

        using var desk = await OpenDeskAsync();
        var audit = await desk.GetPageAsync("/newsroom/audit");
        Assert.Contains(id, audit);
        Assert.DoesNotContain(reader.Email, audit);
        Assert.Equal(204, (await ApiCall.SendAsync(Site, "DELETE /api/members/" + id, null, own)).Status);
        Assert.Equal(404, (await ApiCall.SendAsync(Site, put, new { }, own)).Status);
    }

    [Fact]
    public async Task Only_administrators_see_members_and_the_API_leaves_their_grants_alone()
    {
        var reader = await SignInAsync();
        using var desk = await OpenDeskAsync();
        using var editor = await NewsroomClient.CreateAsync(Site);
        var url = (await desk.SubmitAsync(Desk + "/add", ("email", reader.Email))).Split('?')[0];
        foreach (var page in (string[])[Desk, url, Desk + "/import"])
            Assert.Equal(HttpStatusCode.Forbidden, (await editor.Http.GetAsync(page)).StatusCode);
        Assert.Equal(
            400,
            (await desk.SendFormAsync(url + "/grant", ("tier", MemberSite.Tier), ("lastDay", "1/2/30"))).Status
        );

        Assert.Contains(
            "until 31 Dec 2099",
            (await desk.SendFormAsync(url + "/grant", ("tier", MemberSite.Tier), ("lastDay", "2099-12-31"))).Page
        );
        await reader.GrantAsync(MemberSite.Tier);
        foreach (var status in (int[])[200, 404])
            Assert.Equal(
                status,
                (await ApiCall.SendAsync(Site, $"DELETE {url.Replace("newsroom", "api")}/grants/supporter")).Status
            );
        Assert.Equal(Paid, await reader.ReadLevelsAsync());
        var version = Regex
            .Match(await desk.GetPageAsync(Desk + "/tier"), "name=\"version\" value=\"(\\d+)")
            .Groups[1]
            .Value;
        Assert.Contains(
            "This tier has members",
            (
                await desk.SendFormAsync(
                    Desk + "/tier",
                    ("version", version),
                    ("edited", MemberSite.Tier),
                    ("delete", "true")
                )
            ).Page
        );
        await desk.SubmitAsync(url + "/revoke?tier=supporter&origin=Complimentary");
        Assert.Equal(Free, await reader.ReadLevelsAsync());
    }

    [Fact, Trait("level", "quick")]
    public async Task A_gift_opens_one_article_for_14_days_and_a_revoked_one_still_counts_against_the_limit()
    {
        using var giver = await TestMember.CreateAsync(Site, Site.Relay, MemberSite.Tier);
        var ids = await Task.WhenAll(
            Enumerable.Range(0, 11).Select(async _ => (await new TestStory(Site).PostAsync())["id"]!)
        );
        await Site.SettleAsync();
        Assert.Equal(404, await PostAsync(giver, "/_account/gift?article=abcdefgh23456777"));
        var links = await Task.WhenAll(ids[..10].Select(giver.GiveAsync));
        Assert.Equal(links[0], await giver.GiveAsync(ids[0]));
        await giver.Browser.SubmitAsync("/_account/gift/revoke", ("id", ids[1]));

        Assert.Equal(429, await PostAsync(giver, "/_account/gift?article=" + ids[10]));
        Assert.Equal((Paid, ids[0]), await OpenAsync(links[0]));
        Assert.Equal(("", null), await OpenAsync(links[0] + "0"));
        Assert.Equal(("", null), await OpenAsync(links[1]));
        await Site.AdvanceAsync(TimeSpan.FromDays(14));
        Assert.Equal(("", null), await OpenAsync(links[0]));
        await Site.AdvanceAsync(TimeSpan.FromDays(17));
        Assert.DoesNotContain(ids[0], await giver.Browser.GetPageAsync(Me + "/export"));
        await giver.GiveAsync(ids[10]);

        async Task<(string, string?)> OpenAsync(string link)
        {
            var access = await TestMember.QueryAsync(Site, new(null, link.Split('=')[1]));
            return (string.Join(' ', access.Levels), access.ArticleId);
        }
    }

    private static string GetWrongCode(TestMember reader) => reader.Code == "000000" ? "111111" : "000000";

    private async Task<string> SearchAsync(string email) =>
        (await ApiCall.SendAsync(Site, "POST /api/members/search", new { email })).Text;
}
