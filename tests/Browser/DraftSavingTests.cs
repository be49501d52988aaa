using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;

namespace Broadsheet.Tests.Browser;

/// <summary>No typed letter is lost or doubled, whatever happens to the server, the network or the page.</summary>
public sealed class DraftSavingTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    [Fact]
    public async Task Typing_goes_on_while_the_server_is_killed_five_times()
    {
        var site = new AllInOneProcess();
        await using var own = new BrowserFixture { Site = site };
        await own.InitializeAsync();
        await using var draft = await OpenDraft.CreateAsync(own);
        var kills = KillAsync();
        var typed = "";
        while (!kills.IsCompleted)
            typed += await draft.TypeAsync($"w{typed.Length} ", delay: 40);
        await kills;
        typed += await draft.TypeAsync("end");
        Assert.Equal($"<p>{typed}</p>", await draft.ReadSavedBodyAsync());

        async Task KillAsync()
        {
            for (var kill = 0; kill < 5; kill++)
            {
                // Killed while a save is on its way, or has just been answered.
                await draft.Page.WaitForRequestAsync(request => request.PostData?.Contains("\"steps\"") == true);
                await Task.Delay(kill * 4);
                await site.Server.KillAsync();
                await site.RestartAsync();
            }
        }
    }

    [Fact]
    public async Task Text_and_fields_typed_offline_survive_closing_the_tab()
    {
        await using var draft = await OpenDraft.CreateAsync(browser);
        await draft.TypeAsync("Online");
        await draft.ReadSavedBodyAsync();
        await draft.Page.Context.SetOfflineAsync(true);
        await draft.TypeAsync(" and offline");
        await draft.Page.GetByRole(AriaRole.Button, new() { Name = "Details and review" }).ClickAndWaitAsync();
        await draft.Page.GetByLabel("Slug").FillAsync("kept");
        await Assertions.Expect(draft.Page.Locator("#status")).ToHaveTextAsync("On this device · reconnecting");
        await draft.Tab.CheckAsync("offline");
        Assert.Equal("<p>Online</p>", (string?)(await draft.ReadAsync())["article"]!["body"]);

        var (context, url) = (draft.Page.Context, draft.Page.Url);
        await draft.Page.CloseAsync();
        await context.SetOfflineAsync(false);
        // Two tabs recover the same steps.
        var tabs = await Task.WhenAll(context.NewPageAsync(), context.NewPageAsync());
        await Task.WhenAll(tabs.Select(tab => tab.GotoAsync(url)));
        foreach (var tab in tabs)
        {
            await Assertions.Expect(tab.Locator(".text-body")).ToHaveTextAsync("Online and offline");
            await OpenDraft.WaitUntilSavedAsync(tab);
        }
        var article = (await draft.ReadAsync())["article"]!;
        Assert.Equal(("<p>Online and offline</p>", "kept"), ((string?)article["body"], (string?)article["slug"]));
    }

    [Fact]
    public async Task Reloading_right_after_a_key_loses_nothing_even_if_the_response_to_a_save_was_lost()
    {
        await using var draft = await OpenDraft.CreateAsync(browser);
        draft.Page.Dialog += (_, dialog) => dialog.AcceptAsync();
        var typed = "";
        for (var round = 0; round < 6; round++)
        {
            if (round % 2 == 1)
            {
                await draft.Page.RouteAsync("**/sync", OpenDraft.LoseResponseAsync);
                typed += await draft.TypeAsync("unanswered");
                await browser.Site.ExpectAsync("the unanswered save", async () =>
                    (string?)(await draft.ReadAsync())["article"]!["body"] == $"<p>{typed}</p>"
                );
            }
            typed += await draft.TypeAsync($";{round};");
            await draft.Page.ReloadAsync();
            await draft.Page.UnrouteAllAsync(new() { Behavior = UnrouteBehavior.IgnoreErrors });
            await Assertions.Expect(draft.Page.Locator(".text-body")).ToHaveTextAsync(typed);
            await draft.MoveToParagraphAsync(0);
        }
        Assert.Equal($"<p>{typed}</p>", await draft.ReadSavedBodyAsync());
    }

    [Fact]
    public async Task A_program_replaces_the_text_while_somebody_types_offline_and_no_word_is_lost()
    {
        await using var draft = await OpenDraft.CreateAsync(browser, "<p>One</p><p>Two</p><aside><p>Box</p></aside>");
        await draft.Page.Context.SetOfflineAsync(true);
        await draft.TypeAsync(" stays");
        await draft.MoveToParagraphAsync(2);
        await draft.TypeAsync(" homeless words");
        await draft.Tab.Person.SendJsonAsync(
            HttpMethod.Put,
            draft.ApiPath + "/article",
            new { headline = "New", body = "<p>One</p><p>Second</p><hr>" }
        );
        await draft.Page.Context.SetOfflineAsync(false);
        Assert.Equal("<p>One stays</p>\n<p>Second</p>\n<hr>", await draft.ReadSavedBodyAsync());
        Assert.Equal("homeless words", (string?)(await draft.ReadAsync())["comments"]![0]!["text"]);
    }

    [Fact]
    public async Task An_oversize_text_gets_an_error_and_is_saved_once_it_is_shortened()
    {
        await using var draft = await OpenDraft.CreateAsync(browser);
        await draft.TypeAsync("Before");
        await draft.Page.Keyboard.PressAsync("Enter");
        await draft.TypeAsync("x");
        await draft.ReadSavedBodyAsync();
        // After a reload, undo takes back only the paste.
        await draft.Page.ReloadAsync();
        await draft.MoveToParagraphAsync(1);
        // The browser needs minutes to lay out so much text.
        await draft.Page.EvaluateAsync(
            """
            () => {
              const [text, data] = [document.querySelector('.text-page'), new DataTransfer()];
              text.style.cssText = 'font-size: 0';
              data.setData('text/plain', 'a'.repeat(2_800_000));
              text.dispatchEvent(new ClipboardEvent('paste', { clipboardData: data, bubbles: true, cancelable: true }));
            }
            """
        );
        await Assertions
            .Expect(draft.Page.Locator("#alert"))
            .ToContainTextAsync("larger than 8 MB. Make it smaller. Your text stays on this device.");
        await draft.Page.Keyboard.PressAsync("Control+z");
        Assert.Equal("<p>Before</p>\n<p>x</p>", await draft.ReadSavedBodyAsync());
        await Assertions.Expect(draft.Page.Locator("#alert")).ToBeEmptyAsync();
    }

    [Fact]
    public async Task Text_typed_after_the_session_has_ended_is_saved_after_signing_in_again()
    {
        await using var draft = await OpenDraft.CreateAsync(browser);
        await draft.Tab.Person.SubmitAsync("/newsroom/sign-out");
        await draft.TypeAsync("Still here");
        var signIn = await draft.Page.Context.RunAndWaitForPageAsync(() =>
            draft.Page.GetByRole(AriaRole.Link, new() { Name = "Sign in in a new tab" }).ClickAndWaitAsync()
        );
        await signIn.Locator("[name=email]").FillAsync(draft.Tab.Person.Email);
        await signIn.Locator("[name=password]").FillAsync(NewsroomClient.Password);
        await signIn.Keyboard.PressAsync("Enter");
        await OpenDraft.WaitUntilSavedAsync(draft.Page);
        var stored = JsonNode.Parse(await browser.Site.Operator.GetStringAsync(draft.ApiPath["/newsroom".Length..]))!;
        Assert.Equal("<p>Still here</p>", (string?)stored["article"]!["body"]);
    }
}
