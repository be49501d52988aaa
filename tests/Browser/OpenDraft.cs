using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;

namespace Broadsheet.Tests.Browser;

/// <summary>A draft in a person's editor, with the cursor at the end of a paragraph.</summary>
public sealed class OpenDraft(NewsroomPage tab, string id) : IAsyncDisposable
{
    public NewsroomPage Tab => tab;
    public IPage Page => tab.Page;
    public string Id => id;
    public string ApiPath => $"/newsroom/api/drafts/{id}";

    public static async Task<OpenDraft> CreateAsync(BrowserFixture browser, string body = "")
    {
        var person = await NewsroomClient.CreateAsync(browser.Site);
        var draft = await person.PostJsonAsync(
            "/newsroom/api/drafts",
            new { article = new { headline = "Ferry", body } }
        );
        return await OpenAsync(browser, person, (string)draft["id"]!);
    }

    public static async Task<OpenDraft> OpenAsync(BrowserFixture browser, NewsroomClient person, string id)
    {
        var draft = new OpenDraft(await NewsroomPage.OpenAsync(browser, person, $"/newsroom/drafts/{id}"), id);
        await draft.MoveToParagraphAsync(0);
        return draft;
    }

    public static Task WaitUntilSavedAsync(IPage page) =>
        Assertions.Expect(page.Locator("#status")).ToHaveTextAsync("Saved");

    /// <summary>Lets a request reach the server, and drops its response.</summary>
    public static async Task LoseResponseAsync(IRoute route)
    {
        await route.FetchAsync(new() { Headers = await route.Request.AllHeadersAsync() });
        await route.AbortAsync();
    }

    public async Task MoveToParagraphAsync(int index)
    {
        await Page.Locator(".text-body p").Nth(index).ClickAndWaitAsync();
        await Page.Keyboard.PressAsync("End");
    }

    /// <summary>Types a text, and returns it.</summary>
    public async Task<string> TypeAsync(string text, int delay = 0)
    {
        await Page.Keyboard.TypeAsync(text, new() { Delay = delay });
        return text;
    }

    public Task<JsonNode> ReadAsync() => tab.Person.GetJsonAsync(ApiPath);

    /// <summary>The body on the server, read once as soon as the status says "Saved".</summary>
    public async Task<string?> ReadSavedBodyAsync()
    {
        await WaitUntilSavedAsync(Page);
        return (string?)(await ReadAsync())["article"]!["body"];
    }

    public ValueTask DisposeAsync() => tab.DisposeAsync();
}
