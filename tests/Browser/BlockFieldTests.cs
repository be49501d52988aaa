using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>Nothing is lost when two people type into the fields of one block, such as a picture's alt text.</summary>
public sealed class BlockFieldTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    private const string Body = """
        <p>Start</p><figure><img src="https://pictures.example/a.png" alt="Boat"></figure>
        <figure><img src="https://pictures.example/b.png" alt="Pier"></figure>
        """;

    [Fact]
    public async Task The_alt_text_that_was_saved_first_stays_and_the_other_becomes_a_comment()
    {
        await using var ada = await OpenDraft.CreateAsync(browser, Body);
        await using var ben = await OpenDraft.OpenAsync(
            browser,
            await NewsroomClient.CreateAsync(browser.Site),
            ada.Id
        );
        await ben.Page.Context.SetOfflineAsync(true);
        await TypeAltAsync(ben, 0, "Ben’s boat");
        await TypeAltAsync(ben, 1, "Ben’s pier");
        await ben.MoveToParagraphAsync(0);
        await ben.TypeAsync(" and more");
        await TypeAltAsync(ada, 0, "Ada’s boat");
        await OpenDraft.WaitUntilSavedAsync(ada.Page);

        await ben.Page.Context.SetOfflineAsync(false);

        await Expect(ben.Page.Locator("#toast")).ToContainTextAsync("Your version is kept as a comment.");
        await OpenDraft.WaitUntilSavedAsync(ben.Page);
        foreach (var draft in new[] { ada, ben })
        {
            await Expect(FindAlt(draft, 1)).ToHaveValueAsync("Ben’s pier");
            await Expect(FindAlt(draft, 0)).ToHaveValueAsync("Ada’s boat");
        }
        Assert.Equal(["Alt text: Ben’s boat"], await ReadCommentsAsync(ada));
    }

    [Fact]
    public async Task The_alt_text_of_a_picture_that_a_colleague_removes_becomes_a_comment()
    {
        await using var draft = await OpenDraft.CreateAsync(browser, Body);
        await draft.Page.Context.SetOfflineAsync(true);
        await TypeAltAsync(draft, 0, "A ferry at dawn");
        var article = new { headline = "Ferry", body = "<p>Start</p>" };
        await draft.Tab.Person.SendJsonAsync(HttpMethod.Put, draft.ApiPath + "/article", article);

        await draft.Page.Context.SetOfflineAsync(false);

        await Expect(draft.Page.Locator("#toast")).ToContainTextAsync("Your words are kept as a comment.");
        Assert.Equal(["Alt text: A ferry at dawn"], await ReadCommentsAsync(draft));
    }

    [Fact]
    public async Task Typing_an_alt_text_while_its_start_is_being_saved_is_no_conflict()
    {
        await using var draft = await OpenDraft.CreateAsync(browser, Body);
        await draft.Page.RouteAsync(
            "**/sync",
            async route =>
            {
                await draft.TypeAsync(" at dawn");
                await route.ContinueAsync();
            },
            new() { Times = 1 }
        );

        await FindAlt(draft, 0).FillAsync("A ferry");

        await Expect(FindAlt(draft, 0)).ToHaveValueAsync("A ferry at dawn");
        Assert.Contains("A ferry at dawn", await draft.ReadSavedBodyAsync());
        Assert.Empty(await ReadCommentsAsync(draft));
    }

    private static ILocator FindAlt(OpenDraft draft, int index) =>
        draft.Page.Locator(".text-alt [type=text]").Nth(index);

    private static async Task TypeAltAsync(OpenDraft draft, int index, string text)
    {
        await FindAlt(draft, index).ClearAsync();
        await draft.TypeAsync(text);
    }

    private static async Task<IEnumerable<string>> ReadCommentsAsync(OpenDraft draft) =>
        (await draft.ReadAsync())["comments"]!.AsArray().Select(comment => (string)comment!["text"]!);
}
