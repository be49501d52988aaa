using System.Net.Http.Json;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Mail;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.People;

/// <summary>Signing in by password, code and OpenID Connect, and its guards.</summary>
public abstract class SignInTests(PeopleSite fixture)
{
    protected PeopleSite Newsroom => fixture;

    protected TestSite Site => fixture.Site;

    [Fact]
    public async Task The_cookie_is_for_the_newsroom_only_and_dies_with_signing_out()
    {
        using var person = await NewsroomClient.CreateAsync(Site);
        using var visitor = fixture.CreateVisitor();
        visitor.Http.DefaultRequestHeaders.Add("X-Forwarded-Proto", "https");
        visitor.Http.DefaultRequestHeaders.Add("Sec-Fetch-Site", "same-origin");
        using var response = await visitor.PostFormAsync(
            "/newsroom/sign-in",
            ("email", person.Email.ToUpperInvariant()),
            ("password", NewsroomClient.Password)
        );
        Assert.All(response.Headers.GetValues("Set-Cookie"), cookie =>
            Assert.EndsWith("path=/newsroom; secure; samesite=lax; httponly", cookie)
        );
        using var copy = fixture.CreateVisitor();
        copy.Cookies.Add(person.Cookies.GetAllCookies().Single(cookie => cookie.Name == "newsroom-session"));
        Assert.True(await IsSignedInAsync(copy));
        await person.SubmitAsync("/newsroom/sign-out");
        Assert.False(await IsSignedInAsync(copy));
    }

    [Fact]
    public async Task Forms_from_another_site_change_nothing()
    {
        using var person = await NewsroomClient.CreateAsync(Site);
        using var forged = fixture.CreateVisitor(cookies: person.Cookies);
        foreach (var origin in new[] { "https://other.invalid", "null", null })
        {
            forged.Http.DefaultRequestHeaders.Remove("Origin");
            if (origin is not null)
                forged.Http.DefaultRequestHeaders.Add("Origin", origin);
            foreach (var path in new[] { "account", "sign-out", "sign-in", "join", "api/account/passkeys/options" })
                Assert.Equal(403, (await PostAsync(forged, "/newsroom/" + path, ("name", "Forged"))).Status);
        }
        Assert.DoesNotContain("Forged", await person.GetPageAsync("/newsroom/account"));
    }

    [Fact]
    public async Task Signing_in_returns_to_pages_of_the_newsroom_only()
    {
        using var person = await NewsroomClient.CreateAsync(Site);
        string[] others =
        [
            "https://other.invalid/newsroom",
            "//other.invalid",
            "/\\other.invalid",
            "/newsroom/..//other.invalid",
            "/newsroom/%2e%2e/",
            "/newsroom?\r\nRefresh: 0",
            "javascript:alert(1)",
        ];
        foreach (var url in others)
            Assert.Equal("/newsroom", await ReturnToAsync(url));
        Assert.Equal("/newsroom/account?done=saved", await ReturnToAsync("/newsroom/account?done=saved"));

        Task<string> ReturnToAsync(string url) =>
            person.SubmitAsync(
                "/newsroom/sign-in",
                ("email", person.Email),
                ("password", NewsroomClient.Password),
                ("return", url)
            );
    }

    [Fact]
    public async Task Known_disabled_and_unknown_addresses_get_the_same_responses_up_to_the_throttle()
    {
        using var known = await NewsroomClient.CreateAsync(Site);
        using var disabled = await NewsroomClient.CreateAsync(Site);
        await CallAsync($"{disabled.Id}/disable");
        using var visitor = fixture.CreateVisitor();
        (string Email, string Password)[] guesses =
        [
            (known.Email, "wrong"),
            (disabled.Email, NewsroomClient.Password),
            ("unknown@example.org", "wrong"),
        ];
        foreach (var expected in new[] { 400, 400, 400, 400, 400, 429 })
        {
            var responses = new HashSet<(int Status, string)>();
            foreach (var (email, password) in guesses)
            {
                var (status, page) = await SignInAsync(visitor, email, password);
                responses.Add((status, page.Replace(email, "", StringComparison.Ordinal)));
            }
            Assert.Equal(expected, Assert.Single(responses).Status);
        }
        Assert.Empty(visitor.Cookies.GetAllCookies());
    }

    [Fact]
    public async Task Concurrent_strangers_get_five_guesses_and_cannot_lock_out_a_known_browser()
    {
        using var person = await NewsroomClient.CreateAsync(Site);
        await person.SubmitAsync("/newsroom/sign-out");
        var statuses = await RaceAsync(12, "/newsroom/sign-in", ("email", person.Email), ("password", "wrong"));
        Assert.Equal((5, 7), (statuses.Count(status => status == 400), statuses.Count(status => status == 429)));
        using var stranger = fixture.CreateVisitor();
        Assert.Equal(429, (await SignInAsync(stranger, person.Email)).Status);
        Assert.Equal(302, (await SignInAsync(person, person.Email)).Status);
    }

    [Fact]
    public async Task One_client_address_cannot_try_many_accounts()
    {
        using var person = await NewsroomClient.CreateAsync(Site);
        using var visitor = fixture.CreateVisitor();
        for (var number = 0; number < 30; number++)
            Assert.Equal(400, (await SignInAsync(visitor, $"guess-{number}@example.org")).Status);
        Assert.Equal(429, (await SignInAsync(visitor, person.Email)).Status);
        using var neighbour = fixture.CreateVisitor();
        Assert.Equal(302, (await SignInAsync(neighbour, person.Email)).Status);
    }

    [Fact]
    public async Task A_code_or_a_recovery_code_works_once_in_any_process_and_guessing_is_slowed()
    {
        using var person = await NewsroomClient.CreateAsync(Site);
        var (key, recoveryCode) = await EnableTotpAsync(person);
        using var visitor = fixture.CreateVisitor();
        var ticket = ("ticket", ReadField((await SignInAsync(visitor, person.Email)).Page, "ticket"));
        Assert.False(await IsSignedInAsync(visitor));
        var code = AuthenticatorApp.GetCode(key, periodsLater: 1);
        Assert.Equal(
            400,
            (await PostAsync(visitor, "/newsroom/sign-in/code", ("ticket", "forged"), ("code", code))).Status
        );
        using var other = fixture.CreateVisitor(entrance: 1);
        await other.SubmitAsync("/newsroom/sign-in/code", ticket, ("code", code));
        Assert.True(await IsSignedInAsync(other));
        Assert.Equal(400, (await PostAsync(visitor, "/newsroom/sign-in/code", ticket, ("code", code))).Status);
        Assert.Single(await RaceAsync(3, "/newsroom/sign-in/code", ticket, ("code", recoveryCode)), 302);

        Assert.Contains(429, await RaceAsync(6, "/newsroom/sign-in/code", ticket, ("code", "wrong")));
        // The right password does not start the count again.
        ticket = ("ticket", ReadField((await SignInAsync(visitor, person.Email)).Page, "ticket"));
        Assert.Equal(429, (await PostAsync(visitor, "/newsroom/sign-in/code", ticket, ("code", "wrong"))).Status);
        Assert.Empty(Directory.GetFiles(fixture.Home, "key-*.xml", SearchOption.AllDirectories));
    }

    [Fact, Trait("level", "quick")]
    public async Task A_passkey_signs_in_once_for_each_challenge_from_this_site_until_the_person_is_disabled()
    {
        using var person = await NewsroomClient.CreateAsync(Site);
        using var passkey = new SoftwarePasskey();
        var asked = new { name = "Software", password = NewsroomClient.Password };
        var challenge = await person.PostJsonAsync("/newsroom/api/account/passkeys/options", asked);
        await person.PostJsonAsync("/newsroom/api/account/passkeys", passkey.Create(challenge, Site.Address));
        using var visitor = fixture.CreateVisitor(entrance: 1);
        Assert.Equal(400, await SendAsync(await SignAsync(new Uri("https://other.invalid"))));
        var signed = await SignAsync(fixture.Entrances[1]);
        Assert.Equal(204, await SendAsync(signed));
        Assert.True(await IsSignedInAsync(visitor));
        Assert.Equal(400, await SendAsync(signed));
        await CallAsync($"{person.Id}/disable");
        Assert.Equal(400, await SendAsync(await SignAsync(fixture.Entrances[1])));

        async Task<object> SignAsync(Uri origin) =>
            passkey.Sign(await person.PostJsonAsync("/newsroom/api/sign-in/passkey/options"), origin);

        async Task<int> SendAsync(object credential)
        {
            using var response = await visitor.SendAsync(HttpMethod.Post, "/newsroom/api/sign-in/passkey", credential);
            return (int)response.StatusCode;
        }
    }

    [Fact, Trait("level", "quick")]
    public async Task The_provider_lets_in_the_invited_by_a_verified_address_and_then_by_subject()
    {
        Assert.Null(await SignInByProviderAsync("ida", "ida@example.org", true));
        await NewsroomClient.InviteAsync(Site, "ida@example.org", "writer");
        Assert.Null(await SignInByProviderAsync("ida", "ida@example.org", false));
        Assert.Contains("Ida Provider", await SignInByProviderAsync("ida", "ida@example.org", true));
        Assert.Contains("ida@example.org", await SignInByProviderAsync("ida", "renamed@example.org", false));
        Assert.Null(await SignInByProviderAsync("successor", "ida@example.org", true));

        using var person = await NewsroomClient.CreateAsync(Site);
        Assert.Contains(person.Name, await SignInByProviderAsync("existing", person.Email, true));
        await CallAsync($"{person.Id}/disable");
        Assert.Null(await SignInByProviderAsync("existing", person.Email, true));
    }

    [Theory]
    [InlineData(true, true)]
    [InlineData("1", true)]
    [InlineData(false, false)]
    [InlineData("0", false)]
    public async Task Entra_ID_verifies_an_address_by_the_owner_of_its_domain(object claim, bool isLetIn)
    {
        using var person = await NewsroomClient.CreateAsync(Site);
        fixture.Provider.DomainOwnerClaim = claim;
        try
        {
            Assert.Equal(isLetIn, await SignInByProviderAsync(person.Id, person.Email, false) is not null);
        }
        finally
        {
            fixture.Provider.DomainOwnerClaim = null;
        }
    }

    [Fact]
    public async Task A_response_of_the_provider_counts_only_in_the_browser_that_asked_for_it()
    {
        using var person = await NewsroomClient.CreateAsync(Site);
        fixture.Provider.User = (person.Id, person.Email, true);
        using var asker = fixture.CreateVisitor();
        var callback = await VisitProviderAsync(asker, "//other.invalid");
        using var other = fixture.CreateVisitor();
        using var rejected = await other.Http.GetAsync(callback);
        Assert.Equal((400, false), ((int)rejected.StatusCode, await IsSignedInAsync(other)));
        using var accepted = await asker.Http.GetAsync(callback);
        Assert.Equal("/newsroom", accepted.Headers.Location?.OriginalString);
    }

    [Fact]
    public async Task A_mailed_link_sets_the_password_once_and_leaves_two_step_verification_on()
    {
        using var person = await NewsroomClient.CreateAsync(Site);
        var (_, recoveryCode) = await EnableTotpAsync(person);
        using var visitor = fixture.CreateVisitor();
        var token = await RequestResetAsync(person.Email);
        Assert.Contains(person.Email, await visitor.GetPageAsync("/newsroom/reset-password?token=" + token));
        Assert.Equal(410, (await PostAsync(visitor, "/newsroom/join", ("token", token))).Status);
        var tooShort = await PostAsync(visitor, "/newsroom/reset-password", ("token", token), ("password", "short"));
        Assert.Equal(400, tooShort.Status);
        Assert.True(await IsSignedInAsync(person));

        var statuses = await RaceAsync(4, "/newsroom/reset-password", ("token", token), ("password", "a new password"));
        Assert.Equal([302, 410, 410, 410], statuses.Order());
        Assert.False(await IsSignedInAsync(person));
        Assert.Equal(400, (await SignInAsync(visitor, person.Email)).Status);
        var (_, page) = await SignInAsync(visitor, person.Email, "a new password");
        Assert.False(await IsSignedInAsync(visitor));
        await visitor.SubmitAsync(
            "/newsroom/sign-in/code",
            ("ticket", ReadField(page, "ticket")),
            ("code", recoveryCode)
        );
        Assert.True(await IsSignedInAsync(visitor));
        Assert.Single(fixture.Relay.ListTo(person.Email));
    }

    [Fact]
    public async Task Strangers_disabled_people_and_people_of_the_provider_get_no_reset_link()
    {
        using var disabled = await NewsroomClient.CreateAsync(Site);
        using var other = await NewsroomClient.CreateAsync(Site);
        await CallAsync($"{disabled.Id}/disable");
        await NewsroomClient.InviteAsync(Site, "provided@example.org", "writer");
        Assert.NotNull(await SignInByProviderAsync("provided", "provided@example.org", isVerified: true));
        string[] addresses = ["stranger@example.org", disabled.Email, "provided@example.org"];
        using var visitor = fixture.CreateVisitor();
        foreach (var address in addresses)
            await visitor.SubmitAsync("/newsroom/forgot-password", ("email", address));

        // The outbox works in order, so this mail shows that the others have had their turn.
        await RequestResetAsync(other.Email);
        Assert.Empty(addresses.SelectMany(fixture.Relay.ListTo));
    }

    protected static async Task<(int Status, string Page)> PostAsync(
        NewsroomClient client,
        string path,
        params (string, string)[] fields
    )
    {
        using var response = await client.PostFormAsync(path, fields);
        return ((int)response.StatusCode, await response.Content.ReadAsStringAsync());
    }

    protected static Task<(int Status, string Page)> SignInAsync(
        NewsroomClient client,
        string email,
        string password = NewsroomClient.Password
    ) => PostAsync(client, "/newsroom/sign-in", ("email", email), ("password", password));

    protected static string ReadField(string page, string name) => Find(page, $"name=\"{name}\" value=\"([^\"]+)");

    /// <summary>Turns two-step verification on, and returns the key and a recovery code.</summary>
    protected static async Task<(string Key, string RecoveryCode)> EnableTotpAsync(NewsroomClient person)
    {
        var (_, page) = await PostAsync(person, "/newsroom/account/totp/begin", ("current", NewsroomClient.Password));
        var (key, ticket) = (Find(page, "id=\"totp-key\">([^<]+)"), ("ticket", ReadField(page, "ticket")));
        Assert.Equal(400, (await PostAsync(person, "/newsroom/account/totp", ticket, ("code", "wrong"))).Status);
        (_, page) = await PostAsync(person, "/newsroom/account/totp", ticket, ("code", AuthenticatorApp.GetCode(key)));
        return (key, Find(page, @"<pre[^>]*>(\w{5}-\w{5})"));
    }

    /// <summary>Whether the client's cookies are valid. All processes must agree.</summary>
    protected async Task<bool> IsSignedInAsync(NewsroomClient client)
    {
        var answers = new HashSet<bool>();
        foreach (var entrance in new[] { 0, 1 })
        {
            using var same = fixture.CreateVisitor(entrance, client.Cookies);
            using var response = await same.Http.GetAsync("/newsroom/account");
            answers.Add(response.IsSuccessStatusCode);
        }
        return Assert.Single(answers);
    }

    /// <summary>Posts one form from several visitors at once, to all processes. Returns the statuses.</summary>
    protected Task<int[]> RaceAsync(int count, string path, params (string, string)[] fields) =>
        Task.WhenAll(
            Enumerable
                .Range(0, count)
                .Select(async number =>
                {
                    using var visitor = fixture.CreateVisitor(number % 2);
                    return (await PostAsync(visitor, path, fields)).Status;
                })
        );

    /// <summary>Posts to a path below <c>/api/people</c>, and returns the status.</summary>
    protected async Task<int> CallAsync(string path, object? body = null)
    {
        using var response = await Site.Operator.PostAsJsonAsync("/api/people/" + path, body);
        return (int)response.StatusCode;
    }

    private async Task<string> RequestResetAsync(string email)
    {
        using var visitor = fixture.CreateVisitor();
        await visitor.SubmitAsync("/newsroom/forgot-password", ("email", email));
        return await Site.ExpectValueAsync("a reset link", () =>
            Task.FromResult(fixture.Relay.ListTo(email) is [var mail, ..] ? StaffMailSite.ReadToken(mail) : null)
        );
    }

    private static string Find(string page, string pattern)
    {
        Assert.Matches(pattern, page);
        return Regex.Match(page, pattern).Groups[1].Value;
    }

    private static async Task<string> VisitProviderAsync(NewsroomClient visitor, string returnUrl)
    {
        using var challenge = await visitor.Http.GetAsync("/newsroom/sign-in/oidc?return=" + returnUrl);
        using var answer = await visitor.Http.GetAsync(challenge.Headers.Location);
        return answer.Headers.Location!.PathAndQuery;
    }

    // Begins in one process and ends in the other. Returns the account's page, or null after a rejection.
    private async Task<string?> SignInByProviderAsync(string subject, string email, bool isVerified)
    {
        fixture.Provider.User = (subject, email, isVerified);
        using var visitor = fixture.CreateVisitor();
        using var same = fixture.CreateVisitor(1, visitor.Cookies);
        using var response = await same.Http.GetAsync(await VisitProviderAsync(visitor, "/newsroom/account"));
        var isSignedIn = await IsSignedInAsync(visitor);
        Assert.Equal(isSignedIn ? 302 : 403, (int)response.StatusCode);
        return isSignedIn ? await visitor.GetPageAsync(response.Headers.Location!.OriginalString) : null;
    }
}
