using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Mail;

/// <summary>"Forgot your password?". SignInTests has the cases that need a second factor or a provider.</summary>
public sealed class PasswordResetTests(StaffMailSite site)
{
    private const string Form = "/newsroom/forgot-password";

    [Fact]
    public async Task Known_and_unknown_addresses_get_the_same_responses_while_the_relay_is_silent()
    {
        using var person = await NewsroomClient.CreateAsync(site);
        var release = new TaskCompletionSource<string?>();
        site.Relay.Reply = (_, _) => release.Task.WaitAsync(TestSite.DefaultTimeout);
        var known = await AskFourTimesAsync(person.Email);
        Assert.Equal(known, await AskFourTimesAsync("nobody@example.org"));
        Assert.Equal(["302", "302", "302", "429"], known.Select(response => response[..3]));
        Assert.Empty(site.Relay.ListTo(person.Email));
        release.SetResult(null);
        Assert.NotEmpty(await site.ListMailAsync(person));
        Assert.Empty(Collections.FindWord(site.Data, "nobody@example.org"));

        async Task<List<string>> AskFourTimesAsync(string email)
        {
            var responses = new List<string>();
            for (var round = 0; round < 4; round++)
            {
                using var visitor = site.CreateVisitor();
                using var response = await visitor.PostFormAsync(Form, ("email", email));
                var page = (await response.Content.ReadAsStringAsync()).Replace(email, "");
                responses.Add($"{(int)response.StatusCode} {response.Headers.Location} {page}");
            }
            return responses;
        }
    }

    [Fact]
    public async Task One_client_is_limited_over_all_addresses_and_can_still_sign_in()
    {
        using var person = await NewsroomClient.CreateAsync(site);
        using var visitor = site.CreateVisitor();
        for (var number = 0; number < 10; number++)
            await visitor.SubmitAsync(Form, ("email", $"guess{number}@example.org"));
        Assert.Equal(429, (await visitor.SendFormAsync(Form, ("email", person.Email))).Status);
        Assert.Empty(await site.ListMailAsync(person));
        await visitor.SubmitAsync("/newsroom/sign-in", ("email", person.Email), ("password", NewsroomClient.Password));
    }

    [Fact, Trait("level", "quick")]
    public async Task The_link_has_the_configured_URL_is_stored_only_as_a_hash_and_starts_no_session()
    {
        using var person = await NewsroomClient.CreateAsync(site);
        using var visitor = site.CreateVisitor();
        // The gateway rejects foreign host names, but takes every name of this machine.
        visitor.Http.DefaultRequestHeaders.Host = "other.localhost";
        visitor.Http.DefaultRequestHeaders.Add("Sec-Fetch-Site", "same-origin");
        await visitor.SubmitAsync(Form, ("email", person.Email.ToUpperInvariant()));
        var mail = Assert.Single(await site.ListMailAsync(person));
        var token = StaffMailSite.ReadToken(mail);
        Assert.Contains($"{site.Address}newsroom/reset-password?token={token}", mail.TextBody);
        Assert.Contains("passwordResets", Collections.FindWord(site.Data, person.Id));
        Assert.Empty(Collections.FindWord(site.Data, token));

        var next = await visitor.SubmitAsync(
            "/newsroom/reset-password",
            ("token", token),
            ("password", "a new password")
        );
        Assert.Contains("Your password was changed", await visitor.GetPageAsync(next));
        Assert.Empty(visitor.Cookies.GetAllCookies());
        Assert.Contains("account.passwordReset", await site.Operator.GetStringAsync("/api/audit?actor=" + person.Id));
    }

    [Fact]
    public async Task Asking_for_a_link_leaves_a_recovery_link_valid()
    {
        using var person = await NewsroomClient.CreateAsync(site);
        using var issued = await site.Operator.PostAsJsonAsync("/api/people/recovery-link", new { person.Email });
        var recovery = (string)JsonNode.Parse(await issued.Content.ReadAsStringAsync())!["url"]!;
        await RequestLinkAsync(person);
        Assert.Contains("This removes your passkeys", await person.GetPageAsync(recovery));
    }

    [Theory]
    [InlineData("an hour")]
    [InlineData("a newer link")]
    [InlineData("a changed password")]
    [InlineData("disabling and enabling")]
    public async Task A_link_ends_with(string cause)
    {
        using var person = await NewsroomClient.CreateAsync(site);
        using var visitor = site.CreateVisitor();
        var token = await RequestLinkAsync(person);
        await site.AdvanceAsync(TimeSpan.FromMinutes(50));
        await visitor.GetPageAsync("/newsroom/reset-password?token=" + token);
        await (
            cause switch
            {
                "an hour" => site.AdvanceAsync(TimeSpan.FromMinutes(10)),
                "a newer link" => RequestLinkAsync(person),
                "a changed password" => person.SubmitAsync(
                    "/newsroom/account/password",
                    ("current", NewsroomClient.Password),
                    ("password", "a changed password")
                ),
                _ => DisableAndEnableAsync(),
            }
        );
        using var response = await visitor.PostFormAsync(
            "/newsroom/reset-password",
            ("token", token),
            ("password", "a new password")
        );
        Assert.Equal(HttpStatusCode.Gone, response.StatusCode);

        async Task DisableAndEnableAsync()
        {
            await site.Operator.PostAsync($"/api/people/{person.Id}/disable", null);
            await site.Operator.PostAsync($"/api/people/{person.Id}/enable", null);
        }
    }

    private async Task<string> RequestLinkAsync(NewsroomClient person)
    {
        await site.RequestResetAsync(person);
        return StaffMailSite.ReadToken((await site.ListMailAsync(person))[^1]);
    }
}
