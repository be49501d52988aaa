using Broadsheet.Gateway.Reads;
using Broadsheet.Site;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Gateway.Reads;

public sealed class VisitCounterTests
{
    private const string Firefox = "Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0";

    private readonly DailyReadCounter days = new(Options.Create(new SiteOptions()), new FakeTimeProvider());

    [Theory]
    [InlineData("https://www.search.example/find?q=private", "1 0 search.example")]
    [InlineData("android-app://com.mail.app/", "1 0 com.mail.app")]
    [InlineData("", "1 1 ")]
    [InlineData("http://192.0.2.7:8080/", "1 0 ")]
    [InlineData("http://[2001:db8::a]/", "1 0 ")]
    [InlineData("https://www.paper.example/news", null)]
    public void A_visit_is_a_reader_who_comes_from_outside(string referrer, string? expected)
    {
        new VisitCounter(days).Count("paper.example:443", referrer);

        Assert.Equal(
            expected,
            days.Report() is [{ Visits: { } visits }]
                ? $"{visits.Total} {visits.Direct} {string.Concat(visits.Sites.Keys)}"
                : null
        );
    }

    [Theory]
    [InlineData("?utm_source=Letter&utm_campaign=May+fair", "letter / may fair")]
    [InlineData("?utm_source=ada@post.example", null)]
    [InlineData("?utm_medium=mail", null)]
    [InlineData("?utm_source=letter", "letter", "https://mail.example/")]
    [InlineData("?utm_source=letter", null, "https://paper.example/sw.js")]
    public void A_campaign_is_named_by_its_link(string query, string? name, string referrer = "")
    {
        var context = new DefaultHttpContext
        {
            Request =
            {
                Method = "GET",
                QueryString = new(query),
                Headers =
                {
                    UserAgent = Firefox,
                    Accept = "text/html",
                    Host = "paper.example",
                    Referer = referrer,
                },
            },
        };

        new VisitCounter(days).CountCampaign(context.Request);

        Assert.Equal(name, days.Report().SelectMany(day => day.Visits!.Campaigns.Keys).SingleOrDefault());
    }

    [Theory]
    [InlineData("Mozilla/5.0 (compatible; bingbot/2.0; +http://www.bing.com/bingbot.htm)", true)]
    [InlineData("facebookexternalhit/1.1 (+http://www.facebook.com/externalhit_uatext.php)", true)]
    [InlineData("Twitterbot/1.0", true)]
    [InlineData("Googlebot-News", true)]
    [InlineData("Mozilla/5.0 (Linux; Android 12; CUBOT P80) Chrome/140.0 Mobile Safari/537.36", false)]
    [InlineData("curl/8.5", true)]
    [InlineData("Uptime-Kuma/2.0", true)]
    [InlineData("", true)]
    [InlineData(Firefox, false)]
    public void A_program_or_a_crawler_is_no_reader(string agent, bool isProgram) =>
        Assert.Equal(!isProgram, Readers.IsOpeningPage(agent, "text/html,*/*;q=0.8", isPrefetch: false));

    [Theory]
    [InlineData("*/*", false)]
    [InlineData("text/html", true)]
    public void A_script_s_fetch_or_a_prefetch_opens_no_page(string accept, bool isPrefetch) =>
        Assert.False(Readers.IsOpeningPage(Firefox, accept, isPrefetch));

    [Fact]
    public void A_flood_of_names_does_not_end_the_count()
    {
        var names = new NameCounts();
        for (var number = 0; number < 20_000; number++)
            names.Count($"spam{number}");
        names.Report();

        names.Count("real");
        names.Count("real");

        Assert.Equal(2, names.Report()["real"]);
    }
}
