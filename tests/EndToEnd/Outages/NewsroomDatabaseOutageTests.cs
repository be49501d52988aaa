using System.Net;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Outages;

/// <summary>The newsroom while MongoDB is down, when it cannot even tell who is signed in.</summary>
[Trait("level", "all")]
public sealed class NewsroomDatabaseOutageTests
{
    [Fact]
    public async Task An_editor_gets_a_page_that_keeps_the_form_but_neither_a_password_nor_a_foreign_form()
    {
        await using var site = new SiteWithOwnServers { NewsroomProcesses = 1 };
        await site.InitializeAsync();
        using var owner = await NewsroomClient.CreateAsync(site, "administrator");
        owner.Http.DefaultRequestHeaders.Add("Accept-Language", "de");
        (string, string)[] redirect = [("from", "/harbour"), ("to", "/port")];
        await site["mongodb"].KillAsync();

        Assert.Contains("antworten nicht", await ReadAsync(owner.Http.GetAsync("/newsroom")));
        Assert.Contains("DatabaseUnreachable", await owner.GetPageAsync("/newsroom/help/runbooks/machines"));
        Assert.Contains("DatabaseUnreachable", await site.Reader.GetStringAsync("/newsroom/help/runbooks/machines"));
        var kept = await ReadAsync(owner.PostFormAsync("/newsroom/redirects", redirect));
        Assert.Equal(redirect, RetryForm.ReadFields(kept));
        var signIn = await ReadAsync(
            owner.PostFormAsync("/newsroom/sign-in", ("email", owner.Email), ("password", NewsroomClient.Password))
        );
        Assert.Equal([("email", owner.Email)], RetryForm.ReadFields(signIn));
        await ReadAsync(owner.Http.GetAsync("/newsroom/api/drafts"), "application/problem+json");
        owner.Http.DefaultRequestHeaders.Add("Sec-Fetch-Site", "cross-site");
        Assert.DoesNotContain("<form", await ReadAsync(owner.PostFormAsync("/newsroom/redirects", redirect)));
    }

    private static async Task<string> ReadAsync(Task<HttpResponseMessage> request, string type = "text/html")
    {
        using var response = await request;
        Assert.Equal(HttpStatusCode.ServiceUnavailable, response.StatusCode);
        Assert.Equal(type, response.Content.Headers.ContentType?.MediaType);
        return await response.Content.ReadAsStringAsync();
    }
}
