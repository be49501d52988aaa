using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Urls;

/// <summary>The tags and files that other services ask for, and the newsroom's own host name.</summary>
public sealed class OutsideServiceTests(OneProcessSite site) : IClassFixture<OneProcessSite>
{
    private const string Settings = "PATCH /api/site/settings";
    private const string Script = "<script defer data-site='a' onload='x()' src='https://count.example/a.js'></script>";

    [Fact, Trait("level", "quick")]
    public async Task Tags_and_files_are_served_as_the_settings_have_them()
    {
        await site.CallAsync(
            200,
            Settings,
            new
            {
                adsTxt = "ads.example, 1, DIRECT",
                verification = "<meta name=\"msvalidate.01\" content='a\"b' http-equiv=refresh />",
                files = new[] { new { name = "BingSiteAuth.xml", content = "<users/>" } },
            }
        );

        await site.ExpectTextAsync("/", "<meta name=\"msvalidate.01\" content=\"a&quot;b\">");
        Assert.Equal("ads.example, 1, DIRECT\n", await site.GetTextAsync("/ads.txt"));
        Assert.Equal("<users/>", await site.GetTextAsync("/BingSiteAuth.xml"));
        await site.CallAsync(200, Settings, new { adsTxt = "" });
        await site.ExpectAsync("404", "/ads.txt");
    }

    [Theory]
    [InlineData("""{"verification":"<script>x()</script>"}""", 400, "verification:")]
    [InlineData("""{"files":[{"name":"sw.js","content":"x"}]}""", 400, "files, number 1")]
    [InlineData("""{"files":[{"name":"sitemap.xml","content":"x"}]}""", 400, "already has")]
    [InlineData("""{"embedHosts":["a.example; script-src *"]}""", 400, "no host name")]
    [InlineData($$"""{"analytics":"{{Script}}"}""", 409, "Site__NewsroomAddress")]
    public async Task A_setting_that_would_be_unsafe_or_useless_is_rejected(string patch, int status, string words) =>
        Assert.Contains(words, (await site.CallAsync(status, Settings, patch))["detail"]);

    [Fact]
    public async Task A_newsroom_with_its_own_host_is_only_there_and_readers_pages_may_have_a_script()
    {
        await using var own = new OneProcessSite { Settings = { ["Site__NewsroomAddress"] = "http://desk.example" } };
        await own.InitializeAsync();
        await own.CallAsync(400, Settings, new { analytics = "<script src='http://count.example/a.js'></script>" });
        await own.CallAsync(200, Settings, new { analytics = Script });

        await own.ExpectTextAsync(
            "/",
            "<script src=\"https://count.example/a.js\" data-site=\"a\"></script></template>"
        );
        Assert.Contains("connect-src 'self' https://count.example;", (await SendAsync(own, "GET /")).Headers);
        await own.ExpectAsync("302 http://desk.example/newsroom/sign-in", "/newsroom/sign-in");
        await own.ExpectAsync("302 http://desk.example/ops", "/ops");
        Assert.Equal(421, (await SendAsync(own, "POST /newsroom/sign-in")).Status);
        Assert.Equal(
            302,
            (await SendAsync(own, "GET /newsroom/sign-in", null, "X-Forwarded-Host: desk.example")).Status
        );
        var desk = await SendAsync(own, "GET /newsroom/sign-in", null, "Host: desk.example");
        Assert.Equal((200, false), (desk.Status, desk.Headers.Contains("count.example", StringComparison.Ordinal)));
        Assert.Contains(
            $"Location: {own.Address}latest",
            (await SendAsync(own, "GET /latest", null, "Host: desk.example")).Headers
        );
        Assert.StartsWith(
            "http://desk.example/newsroom/join",
            (await SendAsync(own, "POST /api/people/first-link"))["url"]
        );
    }
}
