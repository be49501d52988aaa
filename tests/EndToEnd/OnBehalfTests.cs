using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>A key that acts for a person gains no right, and stays visible.</summary>
public abstract class OnBehalfTests(TestSite site)
{
    private readonly TestStory story = new(site);

    [Fact, Trait("level", "quick")]
    public async Task A_person_has_only_the_rights_that_the_key_has_too()
    {
        var created = await story.SendAsync(
            "POST /api/keys",
            """{"label":"cms","scopes":["read","write"],"sections":["news","sport/chess"]}"""
        );
        var key = created["key"]!;
        var me = await GetAsync(
            "/api/me",
            key,
            "Of: %D9%85%D8%B1%DB%8C%D9%85%0AX",
            "Scopes: read kill operate",
            "Sections: news/local sport arts"
        );
        Assert.Equal(("cms for مریم X", "read", null), (me["name"], me["scopes.0"], me["scopes.1"]));
        Assert.Equal(("news/local", "sport/chess", null), (me["sections.0"], me["sections.1"], me["sections.2"]));
        Assert.Equal(403, (await GetAsync("/api/keys", key, "Of: Mara", "Scopes: operate")).Status);
        Assert.Equal(403, (await GetAsync("/api/articles", key, "Of: Mara", "Scopes: write")).Status);
        Assert.Equal(403, (await GetAsync("/api/articles", key, "Of: Mara", "Sections: arts")).Status);
        Assert.Equal("cms", (await GetAsync("/api/me", key))["name"]);
        await story.SendAsync("DELETE /api/keys/" + created["id"]);
        Assert.Equal(401, (await GetAsync("/api/me", key, "Of: Mara")).Status);
    }

    [Fact]
    public async Task A_person_with_a_section_limit_cannot_operate()
    {
        Assert.Equal(200, (await GetAsync("/api/keys", site.Key, "Of: Mara")).Status);
        Assert.Equal(403, (await GetAsync("/api/keys", site.Key, "Of: Mara", "Sections: sport")).Status);
    }

    [Theory]
    [InlineData("Scopes: read")]
    [InlineData("Of: %20")]
    [InlineData("Of: Mara", "Scopes: reed")]
    public async Task A_limit_that_cannot_be_read_is_an_error(params string[] headers) =>
        Assert.Equal(400, (await GetAsync("/api/articles", site.Key, headers)).Status);

    private async Task<TestStory.Reply> GetAsync(string path, string key, params string[] headers)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, path);
        request.Headers.Authorization = new("Bearer", key);
        foreach (var header in headers.Select(line => line.Split(": ")))
            request.Headers.Add("On-Behalf-" + header[0], header[1]);
        using var response = await site.Reader.SendAsync(request);
        return new((int)response.StatusCode, await response.Content.ReadAsStringAsync(), "");
    }
}
