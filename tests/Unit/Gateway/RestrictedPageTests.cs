using Broadsheet.Contracts;
using Broadsheet.Site.Members;
using Xunit;

namespace Broadsheet.Tests.Unit.Gateway;

public sealed class RestrictedPageTests : IClassFixture<PaywallGatewayFixture>
{
    private static readonly ReaderAccess Gold = new(AccessLevels.ForTiers(["gold"]));

    private readonly PaywallGatewayFixture gateway;
    private readonly string id = Guid.NewGuid().ToString("N")[..16];

    public RestrictedPageTests(PaywallGatewayFixture gateway)
    {
        (this.gateway, gateway.IsAudienceDown, gateway.Level) = (gateway, false, AccessLevels.Paid);
        gateway.Advance(TimeSpan.FromHours(1));
        gateway.ServiceRequests.Clear();
    }

    private string Page => "/paid/" + id;

    [Fact]
    public async Task All_readers_share_two_renderings_and_each_member_costs_one_question()
    {
        foreach (var member in new[] { Add(Gold), Add(Gold), Add(Gold) })
            for (var visit = 0; visit < 3; visit++)
            {
                Assert.EndsWith("Teaser", await GetAsync(Page));
                Assert.EndsWith("Whole", await GetAsync(Page, member));
            }
        Assert.Equal((2, 3), (CountRequests(Page), CountRequests(AccessQuery.Path)));
    }

    [Theory]
    [InlineData("")]
    [InlineData("Not-For-The-Fast-Path: 1\r\n")]
    public async Task No_variant_may_be_kept_by_a_shared_cache_or_asked_for_by_name(string header)
    {
        var member = Add(Gold);
        for (var visit = 0; visit < 2; visit++)
        {
            Assert.Contains("Cache-Control: private, no-store\r", await GetAsync(Page, null, header));
            Assert.Contains("Cache-Control: private, no-store\r", await GetAsync(Page, member, header));
        }
        Assert.EndsWith("Whole", await GetAsync(Page, member, header + "If-None-Match: W/\"Teaser\"\r\n"));
        Assert.EndsWith("Teaser", await GetAsync(Page, null, header + "Page-Variant: Whole\r\n"));
        Assert.StartsWith("HTTP/1.1 400", await GetAsync("Whole" + Page, null, header));
    }

    [Fact]
    public async Task New_access_counts_at_once_and_ended_access_within_a_minute()
    {
        var reader = Add(new(AccessLevels.ForTiers([])));
        Assert.EndsWith("SignedIn", await GetAsync(Page, reader));
        gateway.Credentials[reader] = Gold;
        Assert.EndsWith("Whole", await GetAsync(Page, reader));

        gateway.Credentials[reader] = ReaderAccess.None;
        gateway.Advance(TimeSpan.FromMinutes(1));
        Assert.EndsWith("Teaser", await GetAsync(Page, reader));
        gateway.IsAudienceDown = true;
        Assert.EndsWith("Outage", await GetAsync(Page, reader));
    }

    [Fact]
    public async Task While_Audience_is_down_known_members_read_on_for_a_day_and_free_pages_ask_nothing()
    {
        var (known, other) = (Add(Gold), Add(Gold));
        Assert.EndsWith("Whole", await GetAsync(Page, known));
        gateway.IsAudienceDown = true;
        gateway.Advance(TimeSpan.FromHours(23));

        Assert.StartsWith("HTTP/1.1 200", await GetAsync("/", other));
        Assert.EndsWith("Teaser", await GetAsync(Page));
        Assert.Equal(1, CountRequests(AccessQuery.Path));
        Assert.EndsWith("Whole", await GetAsync(Page, known));
        Assert.EndsWith("Whole", await GetAsync(Page, known));
        Assert.Equal(2, CountRequests(AccessQuery.Path));
        Assert.EndsWith("Outage", await GetAsync(Page, other));

        gateway.Advance(TimeSpan.FromHours(1));
        Assert.EndsWith("Outage", await GetAsync(Page, known));
    }

    [Fact]
    public async Task Signing_out_while_Audience_is_down_removes_the_cookie()
    {
        gateway.IsAudienceDown = true;
        Assert.DoesNotContain("Set-Cookie", await GetAsync("/_account/me", Add(Gold)));
        Assert.Contains(
            "Set-Cookie: reader=;",
            await GetAsync("/_account/me/sign-out", Add(Gold), "Content-Length: 0\r\n", "POST")
        );
    }

    [Fact]
    public async Task A_whole_page_that_is_stricter_than_the_cached_teaser_is_not_served()
    {
        await GetAsync(Page);
        gateway.Level = "platinum";
        Assert.EndsWith("SignedIn", await GetAsync(Page, Add(Gold)));
    }

    [Fact]
    public async Task A_gift_link_opens_only_its_article_and_survives_a_redirect()
    {
        var gift = "?gift=" + Add(Gold with { ArticleId = id });
        Assert.Matches("(?s)X-Robots-Tag: noindex.*Gift$", await GetAsync(Page + gift));
        Assert.EndsWith("Teaser", await GetAsync("/paid/aaaaaaaaaaaaaaaa" + gift));
        var moved = await GetAsync(Page + "/" + gift);
        Assert.Contains($"Location: {Page}{gift}\r", moved);
        Assert.Contains("no-store", moved);
    }

    [Fact]
    public async Task Invented_cookies_reach_the_rate_limit_and_a_member_at_the_same_address_reads_on()
    {
        const string Client = "X-Forwarded-For: 192.0.2.7\r\n";
        var member = Add(Gold);
        Assert.EndsWith("Whole", await GetAsync(Page, member, Client));
        await TestWait.UntilAsync(async () =>
            (await GetAsync(Page, "invented", Client)).StartsWith("HTTP/1.1 429", StringComparison.Ordinal)
        );
        Assert.EndsWith("Whole", await GetAsync(Page, member, Client));
    }

    private string Add(ReaderAccess access)
    {
        var secret = Guid.NewGuid().ToString("N");
        gateway.Credentials[secret] = access;
        return secret;
    }

    private int CountRequests(string path) => gateway.ServiceRequests.Count(request => request.Target == path);

    // On a new connection, which begins on the fast path.
    private async Task<string> GetAsync(
        string target,
        string? session = null,
        string headers = "",
        string method = "GET"
    )
    {
        using var connection = await RawHttpConnection.OpenAsync(gateway.Port);
        var cookie = session is null ? "" : $"Cookie: theme=dark; reader={session}\r\n";
        await connection.SendAsync($"{method} {target} HTTP/1.1\r\nHost: example.org\r\n{cookie}{headers}\r\n");
        return await connection.ReadResponseAsync();
    }
}
