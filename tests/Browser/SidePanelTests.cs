using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Themes;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>Nothing that is typed into the editor's side panel is lost.</summary>
public sealed class SidePanelTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    private const string Offline = "On this device · reconnecting";
    private const string Told = "A colleague changed the same field first. Your version is kept as a comment.";

    // Ada is online, and Ben is offline.
    private static readonly (string Name, string Label, string Ada, string Ben)[] TextFields =
    [
        ("section", "Section", "News / Harbour", "News / Traffic"),
        ("slug", "Slug", "ferry-stops", "no-ferry"),
        ("dateline", "Dateline", "Oldport", "Newport"),
        ("unpublishAt", "Unpublish at", "2071-06-01T12:30", "2071-06-02T08:00"),
        ("sponsoredBy", "Sponsored by", "The Yard", "The Mill"),
        ("metaTitle", "Title for search and sharing", "Ferry stops", "No ferry"),
        ("metaDescription", "Description for search and sharing", "It stops.", "It is gone."),
        ("canonicalUrl", "Canonical URL", "https://ada.example/", "https://ben.example/"),
        ("plannedDay", "Planned day", "2071-05-13", "2071-05-14"),
        ("deadline", "Deadline", "2071-05-12T16:00", "2071-05-13T09:00"),
        ("brief", "Brief", "Ask the captain", "Ask the mayor"),
    ];

    [Fact]
    public async Task Two_editors_change_every_field_while_one_is_offline_and_nothing_is_lost()
    {
        await using var members = new BrowserFixture { Site = new MemberSite() };
        await members.InitializeAsync();
        var site = members.Site;
        await MemberSite.AddOffersAsync(site);
        await ThemeChoiceTests.ActivateAsync(site, "Dark");
        var file = await File.ReadAllBytesAsync(TextEditorPage.GetPicturePath("ferry.webp"));
        var picture = (await ApiCall.SendAsync(site, "POST /api/media", file))["id"]!;
        var first = await NewsroomClient.CreateAsync(site, name: "Ada");
        var second = await NewsroomClient.CreateAsync(site, name: "Ben");
        var article = JsonNode.Parse(
            """
            { "headline": "Ferry", "body": "<p>Text</p>", "topics": ["Old", "Sea"], "bylines": ["Desk"],
              "keyPoints": ["First", "Last"], "relatedIds": ["one", "two", "three"], "template": "former",
              "sharePicture": { "mediaId": "00000000000000000000000000000000" },
              "videos": [{ "address": "https://tv.example/a.mp4" }, { "address": "https://tv.example/b.mp4" },
                         { "address": "https://tv.example/c.mp4" }] }
            """
        );
        var id = (string)(await first.PostJsonAsync("/newsroom/api/drafts", new { article }))["id"]!;
        await using var ada = await OpenDraft.OpenAsync(members, first, id);
        await using var ben = await OpenDraft.OpenAsync(members, second, id);
        await OpenPanelAsync(ada.Page);
        await OpenPanelAsync(ben.Page);
        await ben.Page.Context.SetOfflineAsync(true);

        var changed = await ChangeFieldsAsync(ben.Page, "Ben", ["fa", "Analysis", "", second.Id], "members");
        await RemoveAsync(ben.Page, "Old", "one", "a.mp4");
        await ben.Page.ClickAsync("#share-picture [data-remove]");
        await ChangeFieldsAsync(ada.Page, "Ada", ["de", "Opinion", "wide", first.Id], "paid");
        await RemoveAsync(ada.Page, "two", "b.mp4");
        await ada.Page.ClickAsync("#share-picture [data-choose]");
        await ada.Page.Locator("[data-item]").First.ClickAsync();
        await Expect(ada.Page.Locator($"#share-picture img[src*='{picture}']")).ToBeAttachedAsync();
        await OpenDraft.WaitUntilSavedAsync(ada.Page);
        await Expect(ben.Page.Locator("#status")).ToHaveTextAsync(Offline);
        await ben.Page.Context.SetOfflineAsync(false);
        await OpenDraft.WaitUntilSavedAsync(ben.Page);

        var names = await ben.Page.EvaluateAsync<string[]>(
            "() => [...document.querySelectorAll('#panel [name]')].map(control => control.name)"
        );
        Assert.Empty(names.Except(changed));
        await Expect(ben.Page.Locator("#toast")).ToHaveTextAsync(Told);
        var stored = await ada.ReadAsync();
        var content = stored["article"]!;
        Assert.Equal(["Sea", "Ada’s", "Ben’s"], ReadList(content["topics"]));
        Assert.Equal(["Desk", "Ada’s", "Ben’s"], ReadList(content["bylines"]));
        Assert.Equal(["First", "Ada’s point", "Ben’s point", "Last"], ReadList(content["keyPoints"]));
        Assert.Equal(["three"], ReadList(content["relatedIds"]));
        Assert.Equal(["paid"], ReadList(content["restrictedTo"]));
        Assert.Equal("https://tv.example/c.mp4", (string?)Assert.Single(content["videos"]!.AsArray())!["address"]);
        Assert.Equal(picture, (string?)content["sharePicture"]!["mediaId"]);
        Assert.Equal((1, true), ((int?)content["urgency"], (bool?)content["noIndex"]));
        Assert.Equal(
            ["de", "Opinion", "wide"],
            new[] { "language", "kind", "template" }.Select(name => $"{content[name]}")
        );
        Assert.Equal(first.Id, (string?)stored["assigneeId"]);
        foreach (var field in TextFields)
        foreach (var page in new[] { ada.Page, ben.Page })
            await Expect(page.Locator($"#panel [name={field.Name}]")).ToHaveValueAsync(field.Ada);
        string[] kept =
        [
            .. TextFields.Select(field => $"{field.Label}: {field.Ben.Replace("T0", " 0")}"),
            "Language: فارسی",
            "Kind: Analysis",
            "Template: —",
            "Assignee: Ben",
            "Restrict to: All signed-in readers",
            "Picture for sharing: —",
            "Ada’s comment",
            "Ben’s comment",
        ];
        Assert.Equal(kept.Order(), ReadComments(stored).SelectMany(text => text.Split('\n')).Order());
        await ben.Page.ClickAsync("#tab-review");
        await ben.Page.ClickAsync("#plan summary");
        await ben.Tab.CheckAsync("fields-rescued");
        await ben.Page.SetViewportSizeAsync(390, 844);
        await ben.Tab.CheckAsync("fields-rescued");
    }

    [Fact]
    public async Task A_plan_and_comments_typed_offline_survive_closing_the_tab_and_the_status_speaks_for_them()
    {
        await using var draft = await OpenDraft.CreateAsync(browser);
        await OpenPanelAsync(draft.Page);
        await draft.Page.Context.SetOfflineAsync(true);
        await FillAsync(draft.Page, "brief", "Ask the captain");
        await Expect(draft.Page.Locator("#status")).ToHaveTextAsync(Offline);
        await FillAsync(draft.Page, "deadline", "2071-05-12T16:00");
        await draft.Page.SelectOptionAsync("#assignee", draft.Tab.Person.Id);
        await draft.Page.FillAsync("#comment-form textarea", "Which day?");
        await draft.Page.Keyboard.PressAsync("Control+Enter");
        await draft.TypeAsync("Half a thought");
        await Expect(draft.Page.Locator("#comments")).ToContainTextAsync("Not sent yetWhich day?");
        await draft.Page.SetViewportSizeAsync(390, 844);
        await draft.Tab.CheckAsync("comment-unsent");
        await FillAsync(draft.Page, "topics", "Not entered");
        await Expect(draft.Page.Locator("#status")).ToHaveTextAsync(Offline);

        var page = await ReopenAsync(draft);

        await Expect(page.Locator("#comment-form textarea")).ToHaveValueAsync("Half a thought");
        await Expect(page.Locator("#comments b")).ToHaveTextAsync(draft.Tab.Person.Name);
        await Expect(page.Locator("#status")).ToHaveTextAsync("On this device");
        await page.ClickAsync("#comment-form [type=reset]");
        await OpenDraft.WaitUntilSavedAsync(page);
        var stored = await draft.ReadAsync();
        Assert.Equal("Ask the captain", (string?)stored["brief"]);
        Assert.StartsWith("2071-05-12T16:00", (string?)stored["deadline"]);
        Assert.Equal(draft.Tab.Person.Id, (string?)stored["assigneeId"]);
        Assert.Equal(["Not entered"], ReadList(stored["article"]!["topics"]));
        Assert.Equal(["Which day?"], ReadComments(stored));
    }

    [Theory]
    [InlineData("dateline", "Theirs and mine")]
    [InlineData("keyPoints", "Theirs\nand mine")]
    public async Task Typing_in_a_field_keeps_what_a_colleague_saved_while_it_had_the_cursor(string name, string both)
    {
        await using var draft = await OpenDraft.CreateAsync(browser);
        await OpenPanelAsync(draft.Page);
        await FillAsync(draft.Page, name, "");
        var article = new JsonObject
        {
            ["headline"] = "Changed",
            [name] = name == "keyPoints" ? new JsonArray("Theirs") : "Theirs",
        };
        await draft.Tab.Person.SendJsonAsync(HttpMethod.Put, draft.ApiPath + "/article", article);
        await Expect(draft.Page.Locator(".text-page h1")).ToHaveTextAsync("Changed");

        await draft.TypeAsync(" and mine");
        await draft.Page.Keyboard.PressAsync("Tab");

        await Expect(draft.Page.Locator($"[name={name}]")).ToHaveValueAsync(both);
    }

    [Fact]
    public async Task A_brief_whose_response_was_lost_is_not_taken_for_a_colleagues()
    {
        await using var draft = await OpenDraft.CreateAsync(browser);
        await OpenPanelAsync(draft.Page);
        await draft.Page.RouteAsync(
            "**" + draft.ApiPath,
            async route =>
            {
                await draft.TypeAsync(" the captain");
                await OpenDraft.LoseResponseAsync(route);
            },
            new() { Times = 1 }
        );

        await FillAsync(draft.Page, "brief", "Ask");

        await Expect(draft.Page.Locator("#brief [data-brief]")).ToHaveTextAsync("Ask the captain");
        await OpenDraft.WaitUntilSavedAsync(draft.Page);
        Assert.Empty(ReadComments(await draft.ReadAsync()));
    }

    [Fact]
    public async Task A_brief_that_a_colleague_saves_just_before_this_one_arrives_is_not_overwritten()
    {
        await using var draft = await OpenDraft.CreateAsync(browser);
        await OpenPanelAsync(draft.Page);
        await draft.Page.RouteAsync(
            "**" + draft.ApiPath,
            async route =>
            {
                await draft.Tab.Person.SendJsonAsync(HttpMethod.Patch, draft.ApiPath, new { brief = "Theirs" });
                await route.ContinueAsync();
            },
            new() { Times = 1 }
        );

        await FillAsync(draft.Page, "brief", "Mine");

        await Expect(draft.Page.Locator("#toast")).ToHaveTextAsync(Told);
        await Expect(draft.Page.Locator("[name=brief]")).ToHaveValueAsync("Theirs");
        Assert.Equal(["Brief: Mine"], ReadComments(await draft.ReadAsync()));
    }

    [Fact]
    public async Task A_rejected_value_becomes_a_comment_and_a_rejected_comment_returns_to_its_form()
    {
        await using var draft = await OpenDraft.CreateAsync(browser);
        await OpenPanelAsync(draft.Page);

        await FillAsync(draft.Page, "plannedDay", "2171-05-12");
        await Expect(draft.Page.Locator("#status")).ToHaveTextAsync("On this device");
        await draft.Page.Keyboard.PressAsync("Enter");
        await Expect(draft.Page.Locator("#toast")).ToContainTextAsync("2076. Your entry is kept as a comment.");
        var tooLong = new string('a', 10_001);
        await FillAsync(draft.Page, "comment", tooLong);
        await draft.Page.ClickAsync("#review [data-state=InReview]");

        await Expect(draft.Page.Locator("#toast")).ToContainTextAsync("10,000");
        await Expect(draft.Page.Locator("[name=comment]")).ToHaveValueAsync(tooLong);
        var stored = await draft.ReadAsync();
        Assert.Equal(["Planned day: 2171-05-12"], ReadComments(stored));
        Assert.Equal("Draft", (string?)stored["state"]);
    }

    [Fact]
    public async Task Fields_are_kept_when_the_server_no_longer_has_the_saves_that_they_build_on()
    {
        await using var draft = await OpenDraft.CreateAsync(browser);
        await OpenPanelAsync(draft.Page);
        await draft.Page.Context.SetOfflineAsync(true);
        await FillAsync(draft.Page, "keyPoints", "Mine");
        await FillAsync(draft.Page, "dateline", "Oldport");
        var article = new { headline = "Ferry", keyPoints = new[] { "Theirs" } };
        await draft.Tab.Person.SendJsonAsync(HttpMethod.Put, draft.ApiPath + "/article", article);
        var isRestarted = false;
        await draft.Page.RouteAsync("**/sync", route =>
            isRestarted ? route.ContinueAsync() : route.FulfillAsync(new() { Status = 410 })
        );
        draft.Page.Response += (_, response) =>
            isRestarted |= response.Url.EndsWith("/document", StringComparison.Ordinal);

        await draft.Page.Context.SetOfflineAsync(false);

        await OpenDraft.WaitUntilSavedAsync(draft.Page);
        var content = (await draft.ReadAsync())["article"]!;
        Assert.Equal(["Theirs", "Mine"], ReadList(content["keyPoints"]));
        Assert.Equal("Oldport", (string?)content["dateline"]);
    }

    [Fact]
    public async Task Rescued_words_in_the_journal_of_an_earlier_release_become_a_comment()
    {
        await using var draft = await OpenDraft.CreateAsync(browser);
        await draft.Page.EvaluateAsync(
            """
            key => localStorage.setItem(
              'newsroom.journal.' + key,
              JSON.stringify({ key, base: { version: 0 }, steps: '', rescued: ['Homeless words'] })
            )
            """,
            $"{draft.Tab.Person.Id}/{draft.Id}/earlier"
        );

        var page = await ReopenAsync(draft);

        await Expect(page.Locator("#comments b")).ToBeAttachedAsync();
        Assert.Equal(["Homeless words"], ReadComments(await draft.ReadAsync()));
    }

    // Returns the names of the controls that it has changed.
    private static async Task<string[]> ChangeFieldsAsync(IPage page, string person, string[] choices, string level)
    {
        string[] selects = ["language", "kind", "template", "assigneeId"];
        foreach (var (name, choice) in selects.Zip(choices))
            await (await RevealAsync(page, name)).SelectOptionAsync(choice);
        foreach (var field in TextFields)
            await FillAsync(page, field.Name, person == "Ada" ? field.Ada : field.Ben);
        await FillAsync(page, "comment", $"{person}’s comment");
        await page.Keyboard.PressAsync("Control+Enter");
        await FillAsync(page, "topics", $"{person}’s");
        await FillAsync(page, "bylines", $"{person}’s");
        await FillAsync(page, "keyPoints", $"First\n{person}’s point\nLast");
        await page.CheckAsync($"[name=restrictedTo][value={level}]");
        await page.CheckAsync("[name=urgency]");
        await page.CheckAsync("[name=noIndex]");
        string[] others = ["comment", "topics", "bylines", "keyPoints", "restrictedTo", "urgency", "noIndex"];
        return [.. selects, .. TextFields.Select(field => field.Name), .. others];
    }

    private static async Task OpenPanelAsync(IPage page)
    {
        await page.ClickAsync("#toggle-panel");
        await page.ClickAsync("#details summary");
        await page.ClickAsync("#tab-review");
        await page.ClickAsync("#plan summary");
        await page.Locator("#assignee option").Nth(1).WaitForAsync(new() { State = WaitForSelectorState.Attached });
    }

    private static async Task<ILocator> RevealAsync(IPage page, string name)
    {
        var control = page.Locator($"#panel [name={name}]");
        await page.ClickAsync(
            "#tab-" + await control.EvaluateAsync<string>("one => one.closest('[role=tabpanel]').id")
        );
        return control;
    }

    private static async Task FillAsync(IPage page, string name, string text) =>
        await (await RevealAsync(page, name)).FillAsync(text);

    private static async Task RemoveAsync(IPage page, params string[] items)
    {
        foreach (var item in items)
            await page.Locator(".editor-chips li", new() { HasText = item }).GetByText("×").ClickAsync();
    }

    private static async Task<IPage> ReopenAsync(OpenDraft draft)
    {
        var context = draft.Page.Context;
        await draft.Page.CloseAsync();
        await context.SetOfflineAsync(false);
        var page = await context.NewPageAsync();
        await page.GotoAsync($"/newsroom/drafts/{draft.Id}");
        return page;
    }

    private static IEnumerable<string> ReadList(JsonNode? list) => list!.AsArray().Select(item => (string)item!);

    private static IEnumerable<string> ReadComments(JsonNode draft) =>
        draft["comments"]!.AsArray().Select(comment => (string)comment!["text"]!);
}
