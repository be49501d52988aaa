using System.Net.Http.Json;
using System.Text.RegularExpressions;
using Broadsheet.Hosting;
using Broadsheet.Site.Members;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Hosted;
using Broadsheet.Tests.EndToEnd.Mail;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Members;

/// <summary>A reader with a browser, on any site that has accounts and mails through the relay.</summary>
public sealed class TestMember(TestSite site, ScriptedRelay relay, string? email = null) : IDisposable
{
    public string Email { get; } = email ?? $"{Guid.NewGuid():N}@members.example";

    /// <summary>Keeps the cookies, and follows no redirects.</summary>
    public NewsroomClient Browser { get; } = new(site.Address);

    /// <summary>The value of the session's cookie.</summary>
    public string? Session => Browser.Cookies.GetAllCookies()["reader"]?.Value;

    /// <summary>The code of the latest mail.</summary>
    public string Code => relay.ListTo(Email)[^1].TextBody![..6];

    /// <summary>A new reader who is signed in, with a grant of a tier if one is named.</summary>
    public static async Task<TestMember> CreateAsync(TestSite site, ScriptedRelay relay, string? tier = null)
    {
        var member = new TestMember(site, relay);
        if (tier is not null)
            await member.GrantAsync(tier);
        await member.SignInAsync();
        return member;
    }

    /// <summary>Asks Audience as the gateway does.</summary>
    public static async Task<ReaderAccess> QueryAsync(OneProcessSite site, AccessQuery query)
    {
        using var client = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        client.ConfigureForService(
            ((HostedProgram)site.Server).Services.GetRequiredService<IConfiguration>(),
            "audience"
        );
        using var response = await client.PostAsJsonAsync(AccessQuery.Path, query);
        return (await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<ReaderAccess>())!;
    }

    /// <summary>The session's levels with spaces between them. The site must be a hosted all-in-one.</summary>
    public async Task<string> ReadLevelsAsync() =>
        string.Join(' ', (await QueryAsync((OneProcessSite)site, new(Session, null))).Levels);

    /// <summary>Asks for a code, and returns the URL of its form.</summary>
    public Task<string> RequestCodeAsync(string query = "") =>
        Browser.SubmitAsync("/_account/sign-in" + query, ("email", Email));

    /// <summary>Signs in, and returns the URL that follows.</summary>
    public async Task<string> SignInAsync(string query = "") =>
        await Browser.SubmitAsync(await RequestCodeAsync(query), ("code", Code));

    /// <summary>The account as the API shows it. It is created if there is none.</summary>
    public Task<TestStory.Reply> ReadAsync() => ApiCall.SendAsync(site, "POST /api/members", new { email = Email });

    public async Task GrantAsync(string tier, DateTimeOffset? end = null)
    {
        var reply = await ApiCall.SendAsync(
            site,
            $"PUT /api/members/{(await ReadAsync())["id"]}/grants/{tier}",
            new { end }
        );
        Assert.True(reply.Status == 200, reply.Text);
    }

    /// <summary>Makes a gift link, and returns its path and query.</summary>
    public async Task<string> GiveAsync(string articleId)
    {
        var page = await Browser.GetPageAsync(await Browser.SubmitAsync("/_account/gift?article=" + articleId));
        return Assert.Single(Regex.Matches(page, @"/articles/\w+\?gift=[\w-]+").Select(link => link.Value).Distinct());
    }

    /// <summary>Starts a checkout, and returns its URL.</summary>
    public Task<string> CheckOutAsync(string interval = "month", string query = "") =>
        Browser.SubmitAsync("/_account/join" + query, ("tier", MemberSite.Tier), ("interval", interval));

    /// <inheritdoc />
    public void Dispose() => Browser.Dispose();
}
