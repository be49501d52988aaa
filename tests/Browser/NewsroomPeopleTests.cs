using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.People;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.AspNetCore.Http;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>Signing in, people, accounts and the first steps in a browser.</summary>
public sealed class NewsroomPeopleTests(NewsroomPeopleTests.Fixture fixture)
    : IClassFixture<NewsroomPeopleTests.Fixture>
{
    private const string Markup = "<img src=x onerror=alert(1)>\"{0}";

    // Extensions return an imitation of a credential, on which the browser's own methods throw.
    private const string PasswordManager =
        "PublicKeyCredential.prototype.toJSON = () => { throw new TypeError('Illegal invocation'); };";

    private const string OlderSafari = """
        delete PublicKeyCredential.prototype.toJSON;
        delete PublicKeyCredential.parseCreationOptionsFromJSON;
        delete PublicKeyCredential.parseRequestOptionsFromJSON;
        """;

    [Theory]
    [InlineData("Pia Key", "")]
    [InlineData("Max Key", PasswordManager)]
    [InlineData("Sam Key", OlderSafari)]
    public async Task A_passkey_is_added_signs_in_once_for_each_challenge_and_is_removed(string name, string script)
    {
        await using var tab = await JoinAsync("writer", name);
        var page = tab.Page;
        await page.AddInitScriptAsync($"if (window.PublicKeyCredential) {{ {script} }}");
        var devTools = await page.Context.NewCDPSessionAsync(page);
        await devTools.SendAsync("WebAuthn.enable");
        var options = new
        {
            protocol = "ctap2",
            transport = "internal",
            hasResidentKey = true,
            hasUserVerification = true,
            isUserVerified = true,
        };
        await devTools.SendAsync("WebAuthn.addVirtualAuthenticator", new() { ["options"] = options });
        await page.GotoAsync("/newsroom/account");
        await page.GetByText("Add a passkey").ClickAndWaitAsync();
        await page.FillAsync("#passkeys [name=name]", Markup);
        await page.FillAsync("#passkeys [name=current]", "wrong");
        await ClickAsync(page, "Create passkey");
        await Expect(page.Locator("#passkeys [role=alert]")).ToContainTextAsync("password is wrong");
        await page.FillAsync("#passkeys [name=current]", NewsroomClient.Password);
        await ClickAsync(page, "Create passkey");
        await Expect(page.Locator("#passkeys li strong")).ToHaveTextAsync(Markup);
        await tab.CheckAsync("account");

        await ClickAsync(page, "Sign out");
        await page.GotoAsync("/newsroom/account");
        await tab.CheckAsync("sign-in");
        var sent = await page.RunAndWaitForRequestAsync(() => ClickAsync(page, "Use a passkey"), "**/sign-in/passkey");
        await Expect(page.Locator("h1")).ToHaveTextAsync("Your account");
        using var replay = await tab.Person.SendAsync(HttpMethod.Post, sent.Url, sent.PostDataJSON());
        Assert.Equal(400, (int)replay.StatusCode);

        await ClickAsync(page, "Remove");
        await Expect(page.GetByText("The passkey was removed.")).ToBeVisibleAsync();
        await ClickAsync(page, "Sign out");
        await ClickAsync(page, "Use a passkey");
        await Expect(page.Locator("#problem")).ToContainTextAsync("not accepted");
    }

    [Fact]
    public async Task Two_step_verification_and_Persian_are_set_up_on_a_phone()
    {
        await using var tab = await JoinAsync("editor", "Tara Code", width: 390);
        var page = tab.Page;
        await page.GotoAsync("/newsroom/account");
        await page.GetByText("Set up an app").TapAsync();
        await page.FillAsync("#totp [name=current]", NewsroomClient.Password);
        await ClickAsync(page, "Continue");
        var key = await page.InnerTextAsync("#totp-key");
        await tab.CheckAsync("totp");
        await page.FillAsync("[name=code]", AuthenticatorApp.GetCode(key));
        await ClickAsync(page, "Turn on");
        await Expect(page.Locator("pre")).ToHaveTextAsync(new Regex(@"^(\w{5}-\w{5}\s*){10}$"));
        var codes = await page.InnerTextAsync("pre");
        await page.ReloadAsync();
        await Expect(page.Locator("pre")).ToHaveTextAsync(codes);
        await tab.CheckAsync("recovery-codes");
        await page.GetByText("I have saved them").TapAsync();
        await page.SelectOptionAsync("[name=language]", "fa");
        await ClickAsync(page, "Save");
        await Expect(page.Locator("html")).ToHaveAttributeAsync("dir", "rtl");
        await tab.CheckAsync("account-persian");

        await page.Context.ClearCookiesAsync();
        await page.GotoAsync("/newsroom/account");
        await page.FillAsync("[name=email]", "tara@example.org");
        await page.FillAsync("[name=password]", NewsroomClient.Password);
        await page.Keyboard.PressAsync("Enter");
        var code = AuthenticatorApp.GetCode(key, periodsLater: 1);
        await page.FillAsync("[name=code]", string.Concat(code.Select(digit => (char)(digit - '0' + '۰'))));
        await tab.CheckAsync("code");
        await page.Keyboard.PressAsync("Enter");
        await page.Locator("#totp summary").TapAsync();
        await page.FillAsync("#totp [name=current]", NewsroomClient.Password);
        await ClickAsync(page, "خاموش‌کردن");
        await Expect(page.Locator("#totp summary")).ToHaveTextAsync("راه‌اندازی برنامه");
    }

    [Fact]
    public async Task An_administrator_invites_changes_and_disables_somebody_whose_markup_stays_text()
    {
        await using var tab = await JoinAsync("administrator", "Ada Lovelace");
        var page = tab.Page;
        await page.GotoAsync("/newsroom/people");
        await page.FillAsync("#invite [name=email]", "mark@example.org");
        await page.FillAsync("#sections", Markup + ", *");
        await ClickAsync(page, "Create invitation link");
        await Expect(page.Locator("#problem")).ToContainTextAsync("Name sections like");
        await Expect(page.Locator("#sections")).ToHaveValueAsync(Markup + ", *");
        await page.FillAsync("#sections", "Sport, News/Local");
        await ClickAsync(page, "Create invitation link");
        await Expect(page.Locator("#problem")).ToContainTextAsync("The site has no section “Sport”");
        await page.CheckAsync("#invite [name=newSection]");
        await ClickAsync(page, "Create invitation link");
        await page.Context.GrantPermissionsAsync(["clipboard-read", "clipboard-write"]);
        await ClickAsync(page, "Copy link");
        await Expect(page.Locator("#copy-link")).ToHaveTextAsync("Copied");
        var token = (await page.EvaluateAsync<string>("navigator.clipboard.readText()")).Split("token=")[1];
        await tab.CheckAsync("people");
        using var mark = new NewsroomClient(fixture.Address);
        await mark.SubmitAsync(
            "/newsroom/join",
            ("token", token),
            ("name", Markup),
            ("password", NewsroomClient.Password)
        );
        using var echoed = await mark.PostFormAsync(
            "/newsroom/sign-in",
            ("email", Markup),
            ("return", "/newsroom?\"><img>")
        );
        Assert.DoesNotContain("<img", await echoed.Content.ReadAsStringAsync());

        await page.GotoAsync("/newsroom/people");
        await page.GetByRole(AriaRole.Link, new() { Name = Markup }).ClickAndWaitAsync();
        await page.CheckAsync("[value=Editor]");
        await ClickAsync(page, "Save");
        await Expect(page.Locator("main .heading")).ToContainTextAsync(new Regex(@"sport\s*news/local\s*Editor"));
        await tab.CheckAsync("person");
        await ClickAsync(page, "End Unknown browser");
        await Expect(page.GetByText("Not signed in anywhere.")).ToBeVisibleAsync();
        await ClickAsync(page, "Disable account");
        await Expect(page.Locator("main .heading")).ToContainTextAsync("Disabled");
        await page.GotoAsync("/newsroom/audit");
        await tab.CheckAsync("audit");
        await page.SelectOptionAsync("[name=action]", "person.disabled");
        await ClickAsync(page, "Filter");
        await Expect(page.Locator(".people-audit li a")).ToHaveTextAsync(Markup);
        await page.SetViewportSizeAsync(390, 844);
        foreach (var name in new[] { "people", "audit" })
        {
            await page.GotoAsync("/newsroom/" + name);
            await tab.CheckAsync(name);
        }
    }

    [Fact]
    public async Task The_checklist_follows_the_site_until_it_is_dismissed()
    {
        await using var feed = await LocalWebServer.StartAsync(context =>
            Results
                .Text("<rss version='2.0'><channel><title>Gazette</title></channel></rss>", "application/rss+xml")
                .ExecuteAsync(context)
        );
        await using var tab = await JoinAsync("administrator", "Cleo First");
        using var editor = await NewsroomClient.CreateAsync(fixture.Browser.Site);
        Assert.DoesNotContain("setup-summary", await editor.GetPageAsync("/newsroom"));
        var page = tab.Page;
        var done = page.Locator(":is(#launch, #optional) .done .setup-step");
        await page.ReloadAsync();
        await tab.CheckAsync("checklist");
        await page.GetByText("Open the checklist").ClickAndWaitAsync();
        await Expect(done).ToHaveTextAsync(["Invite a colleague"]);
        await page.GetByText("Add a source").ClickAsync();
        await page.FillAsync("[name=address]", $"http://127.0.0.1:{feed.Port}/feed.xml");
        await ClickAsync(page, "Add source");
        await Expect(page.GetByText("The source was added.")).ToBeVisibleAsync();
        await tab.CheckAsync("setup");
        var article = new
        {
            headline = "Hello",
            section = "News",
            language = "en",
            body = "<p>Our first story.</p>",
        };
        var draft = await editor.PostJsonAsync("/newsroom/api/drafts", new { article });
        await editor.PostJsonAsync($"/newsroom/api/drafts/{draft["id"]}/publish", new { });
        await page.GotoAsync("/newsroom/setup");
        await Expect(done).ToHaveTextAsync(["Publish your first story", "Invite a colleague", "Add a source"]);
        await page.SetViewportSizeAsync(390, 844);
        await page.GotoAsync("/newsroom");
        var firstArticle = (await page.Locator(".desk-row").First.BoundingBoxAsync())!;
        Assert.InRange(firstArticle.Y, 0, 300);
        Assert.True((await page.Locator(".setup-summary").BoundingBoxAsync())!.Y > firstArticle.Y);
        await ClickAsync(page, "Dismiss");
        await Expect(page.Locator(".setup-summary")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task An_invitation_is_accepted_through_the_provider()
    {
        fixture.Provider.User = ("ida", "ida@example.org", true);
        var token = await NewsroomClient.InviteAsync(fixture.Browser.Site, "ida@example.org", "writer");
        using var visitor = new NewsroomClient(fixture.Address);
        await using var tab = await NewsroomPage.OpenAsync(fixture.Browser, visitor, "/newsroom/join?token=" + token);
        await tab.CheckAsync("join");
        await tab.Page.GetByText("Continue with Harbour ID").ClickAndWaitAsync();
        await tab.Page.GetByRole(AriaRole.Link, new() { Name = "Your account" }).ClickAndWaitAsync();
        await Expect(tab.Page.GetByLabel("Name", new() { Exact = true })).ToHaveValueAsync("Ida Provider");
        await Expect(tab.Page.Locator("#passkeys")).ToHaveCountAsync(0);
    }

    private static Task ClickAsync(IPage page, string button) =>
        page.GetByRole(AriaRole.Button, new() { Name = button }).ClickAndWaitAsync();

    private async Task<NewsroomPage> JoinAsync(string role, string name, int width = 1280)
    {
        var email = name.Split(' ')[0].ToLowerInvariant() + "@example.org";
        var link = "/newsroom/join?token=" + await NewsroomClient.InviteAsync(fixture.Browser.Site, email, role);
        var tab = await NewsroomPage.OpenAsync(
            fixture.Browser,
            new NewsroomClient(fixture.Address),
            link,
            width,
            touch: width < 500
        );
        await tab.Page.FillAsync("[name=name]", name);
        await tab.Page.FillAsync("[name=password]", NewsroomClient.Password);
        await tab.Page.Keyboard.PressAsync("Enter");
        await tab.Page.WaitUntilLoadedAsync("/newsroom$");
        return tab;
    }

    /// <summary>A site with a provider, at localhost because a passkey cannot belong to an IP address.</summary>
    public sealed class Fixture : IAsyncLifetime
    {
        public BrowserFixture Browser { get; } = new();

        public OidcProvider Provider { get; } = new();

        public Uri Address => Browser.Site.Mirror;

        /// <inheritdoc />
        public async ValueTask InitializeAsync()
        {
            Browser.Site.Settings["Site__Address"] = Address.ToString();
            Browser.Site.Settings["Site__Mirrors__0"] = "https://second." + TestSite.UnreachableMirror;
            await Provider.StartAsync(Browser.Site.Settings);
            await Browser.InitializeAsync();
        }

        /// <inheritdoc />
        public async ValueTask DisposeAsync()
        {
            await Browser.DisposeAsync();
            await Provider.DisposeAsync();
        }
    }
}
