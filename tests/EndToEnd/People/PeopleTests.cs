using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.People;

/// <summary>One-time links, roles, sessions and the audit log.</summary>
public abstract class PeopleTests(PeopleSite fixture) : SignInTests(fixture)
{
    // No other test makes an administrator, because the last one cannot be removed.
    [Fact]
    public async Task The_first_link_creates_one_administrator_and_one_always_remains()
    {
        var replaced = await PrintTokenAsync("first-link");
        var token = await PrintTokenAsync("first-link");
        using var ada = Newsroom.CreateVisitor();
        Assert.Equal(410, (await PostAsync(ada, "/newsroom/join", Join(replaced, "ada@example.org"))).Status);
        Assert.Equal("/newsroom", await ada.SubmitAsync("/newsroom/join", Join(token, "ada@example.org")));
        Assert.Equal(410, (await PostAsync(ada, "/newsroom/join", Join(token, "eve@example.org"))).Status);
        Assert.Equal(409, await CallAsync("first-link"));
        Assert.Matches(@"(?s)""Done""(?:(?!</li>).)*Name your publication", await ada.GetPageAsync("/newsroom/setup"));
        var id = (string)
            (await ListPeopleAsync()).Single(person => (string?)person["name"] == "Ada ada@example.org")["id"]!;
        Assert.Equal(409, (await PostAsync(ada, $"/newsroom/people/{id}", ("role", "Editor"))).Status);
        Assert.Equal(409, await CallAsync($"{id}/disable"));

        using var second = await NewsroomClient.CreateAsync(Site, "administrator");
        for (var round = 0; round < 10; round++)
        {
            Assert.Contains(409, await Task.WhenAll(CallAsync($"{id}/disable"), CallAsync($"{second.Id}/disable")));
            Assert.Contains(await ListPeopleAsync(), person =>
                (string?)person["role"] == "administrator" && !(bool)person["disabled"]!
            );
            await Task.WhenAll(CallAsync($"{id}/enable"), CallAsync($"{second.Id}/enable"));
        }
    }

    [Fact, Trait("level", "quick")]
    public async Task An_invitation_works_once_among_concurrent_requests_and_survives_a_bad_form()
    {
        var token = await NewsroomClient.InviteAsync(Site, "once@example.org", "writer", "Sport News/Local");
        using var visitor = Newsroom.CreateVisitor();
        var rejected = await PostAsync(
            visitor,
            "/newsroom/join",
            ("token", token),
            ("name", "Kept"),
            ("password", "short")
        );
        Assert.Equal(400, rejected.Status);
        Assert.Contains("value=\"Kept\"", rejected.Page);
        var statuses = await RaceAsync(8, "/newsroom/join", Join(token, "other@example.org"));
        Assert.Single(statuses, 302);
        var person = (await ListPeopleAsync()).Single(person => (string?)person["email"] == "once@example.org");
        Assert.Equal("""["sport","news/local"]""", person["sections"]!.ToJsonString());
        Assert.Equal(409, await CallAsync("invitations", new { email = "ONCE@example.org", role = "editor" }));
    }

    [Fact]
    public async Task A_revoked_invitation_stops_working()
    {
        var token = await NewsroomClient.InviteAsync(Site, "revoked@example.org", "editor");
        var open = JsonNode.Parse(await Site.Operator.GetStringAsync("/api/people"))!["invitations"]!.AsArray();
        var id = open.Single(invitation => (string?)invitation!["email"] == "revoked@example.org")!["id"];
        using var revoked = await Site.Operator.PostAsync($"/api/people/invitations/{id}/revoke", null);
        Assert.Equal(HttpStatusCode.NoContent, revoked.StatusCode);
        using var visitor = Newsroom.CreateVisitor();
        Assert.Equal(410, (await PostAsync(visitor, "/newsroom/join", Join(token))).Status);
    }

    [Theory]
    [InlineData("""{"email":"no address","role":"writer"}""")]
    [InlineData("""{"email":"a\ufffe@example.org","role":"writer"}""")]
    [InlineData("""{"email":"a@example.org"}""")]
    [InlineData("""{"email":"a@example.org","role":"31"}""")]
    [InlineData("""{"email":"a@example.org","role":"writer","section":["sport"]}""")]
    [InlineData("""{"email":"a@example.org","role":"writer","sections":["*"]}""")]
    [InlineData("""{"email":"a@example.org","role":"writer","sections":[null]}""")]
    [InlineData("""{"email":"a@example.org","role":"writer","sections":[]}""")]
    [InlineData("""{"email":"a@example.org","role":"administrator","sections":["sport"]}""")]
    public async Task An_unclear_invitation_is_rejected(string json) =>
        Assert.Equal(400, await CallAsync("invitations", JsonNode.Parse(json)));

    [Fact, Trait("level", "quick")]
    public async Task A_new_role_a_sign_out_and_disabling_act_at_once_in_every_process()
    {
        using var person = await NewsroomClient.CreateAsync(Site, "writer");
        Assert.Contains("Writer", await person.GetPageAsync("/newsroom/account"));
        using var promoted = await Site.Operator.PutAsJsonAsync(
            $"/api/people/{person.Id}/role",
            new { role = "editor" }
        );
        foreach (var entrance in new[] { 0, 1 })
            using (var same = Newsroom.CreateVisitor(entrance, person.Cookies))
                Assert.DoesNotContain("Writer", await same.GetPageAsync("/newsroom/account"));
        Assert.Equal(200, await CallAsync($"{person.Id}/sign-out"));
        Assert.False(await IsSignedInAsync(person));

        Assert.Equal(302, (await SignInAsync(person, person.Email)).Status);
        var link = await ReadTokenAsync("recovery-link", new { person.Email });
        Assert.Equal(200, await CallAsync($"{person.Id}/disable"));
        Assert.False(await IsSignedInAsync(person));
        Assert.Equal(200, await CallAsync($"{person.Id}/enable"));
        Assert.False(await IsSignedInAsync(person));
        Assert.Equal(410, (await PostAsync(person, "/newsroom/join", Join(link))).Status);
    }

    [Fact]
    public async Task People_end_their_own_sessions_only_and_a_new_password_ends_the_others()
    {
        using var person = await NewsroomClient.CreateAsync(Site);
        using var colleague = await NewsroomClient.CreateAsync(Site);
        using var phone = Newsroom.CreateVisitor();
        await SignInAsync(phone, person.Email);
        var session = ReadField(await person.GetPageAsync("/newsroom/account"), "id");
        Assert.Equal(409, (await PostAsync(colleague, "/newsroom/account/sessions/end", ("id", session))).Status);
        Assert.True(await IsSignedInAsync(phone));
        await person.SubmitAsync("/newsroom/account/sessions/end", ("id", session));
        Assert.False(await IsSignedInAsync(phone));

        await SignInAsync(phone, person.Email);
        var change = ("password", "another good password");
        Assert.Equal(400, (await PostAsync(person, "/newsroom/account/password", ("current", "wrong"), change)).Status);
        Assert.True(await IsSignedInAsync(phone));
        await person.SubmitAsync("/newsroom/account/password", ("current", NewsroomClient.Password), change);
        Assert.Equal((true, false), (await IsSignedInAsync(person), await IsSignedInAsync(phone)));
        Assert.Equal(400, (await SignInAsync(phone, person.Email)).Status);
    }

    [Fact]
    public async Task The_recovery_command_lets_somebody_in_who_has_lost_password_and_app_and_is_throttled()
    {
        using var person = await NewsroomClient.CreateAsync(Site);
        await EnableTotpAsync(person);
        Assert.Contains(429, await RaceAsync(6, "/newsroom/sign-in", ("email", person.Email), ("password", "wrong")));
        var token = await PrintTokenAsync("recover", person.Email);
        using var laptop = Newsroom.CreateVisitor();
        await laptop.SubmitAsync("/newsroom/join", ("token", token), ("password", "a recovered password"));
        Assert.Equal((false, true), (await IsSignedInAsync(person), await IsSignedInAsync(laptop)));
        using var phone = Newsroom.CreateVisitor();
        Assert.Equal(302, (await SignInAsync(phone, person.Email, "a recovered password")).Status);
        var unknown = await Newsroom.RunAsync("recover", "nobody@example.org");
        Assert.Equal(
            (2, "There is no such person. Check the list of people."),
            (unknown.ExitCode, unknown.Output.Trim())
        );
    }

    [Fact]
    public async Task The_tool_invites_and_lists()
    {
        var invited = await CommandLine.RunAsync(Site, "people", "invite", "tool@example.org", "--section", "Sport");
        Assert.StartsWith($"{Site.Address}newsroom/join?token=", invited.Output);
        var listed = await CommandLine.RunAsync(Site, "people", "list");
        Assert.Matches(@"tool@example\.org +\(invited\) +writer in sport", listed.Output);
    }

    [Fact]
    public async Task The_audit_log_has_sign_ins_and_changes_by_person_and_action_in_pages()
    {
        using var person = await NewsroomClient.CreateAsync(Site);
        await SignInAsync(person, person.Email, "wrong");
        for (var number = 0; number < 51; number++)
            await person.SubmitAsync("/newsroom/account", ("name", $"Name {number}"));
        var first = await ReadAsync($"/api/audit?actor={person.Id}");
        var second = await ReadAsync((string)first["next"]!);
        Assert.Equal(50, first["entries"]!.AsArray().Count);
        Assert.Null(second["next"]);
        Assert.Equal(["account.saved", "person.joined", "signIn.link", "signIn.passwordRejected"], ListActions(second));
        var signIns = await ReadAsync($"/api/audit?actor={person.Id}&action=signIn");
        Assert.Equal(["signIn.link", "signIn.passwordRejected"], ListActions(signIns));

        async Task<JsonNode> ReadAsync(string url) => JsonNode.Parse(await Site.Operator.GetStringAsync(url))!;

        static IEnumerable<string> ListActions(JsonNode page) =>
            page["entries"]!.AsArray().Select(entry => (string)entry!["action"]!).Order(StringComparer.Ordinal);
    }

    private static (string, string)[] Join(string token, string email = "") =>
        [("token", token), ("name", "Ada " + email), ("email", email), ("password", NewsroomClient.Password)];

    private async Task<string> PrintTokenAsync(params string[] arguments)
    {
        var (exitCode, output) = await Newsroom.RunAsync(arguments);
        Assert.True(exitCode == 0 && output.StartsWith(Site.Address.ToString(), StringComparison.Ordinal), output);
        return output.Trim().Split("token=")[1];
    }

    private async Task<string> ReadTokenAsync(string path, object body)
    {
        using var response = await Site.Operator.PostAsJsonAsync("/api/people/" + path, body);
        return ((string)JsonNode.Parse(await response.Content.ReadAsStringAsync())!["url"]!).Split("token=")[1];
    }

    private async Task<IEnumerable<JsonNode>> ListPeopleAsync() =>
        JsonNode.Parse(await Site.Operator.GetStringAsync("/api/people"))!["people"]!.AsArray()!;
}
