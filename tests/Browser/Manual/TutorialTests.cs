using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Samples;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser.Manual;

/// <summary>Follows the tutorial, and checks each label and typed text against that page.</summary>
public sealed class TutorialTests
{
    private string unread = File.ReadAllText(Path.Combine(TestEnvironment.Root, "docs/get-started/tutorial.md"));
    private BrowserFixture browser = null!;
    private IPage page = null!;

    [Fact]
    public async Task The_tutorial_leads_to_a_named_site_with_a_corrected_article_on_top()
    {
        await using var fixture = browser = new() { Site = new() { HasSamples = true } };
        await browser.InitializeAsync();
        await browser.Site.WaitForSamplesAsync();
        // FirstStartTests shows that the command prints this link.
        var link = (string)(await browser.Site.SendAsync(HttpMethod.Post, "/api/people/first-link"))["url"]!;
        await using var tab = await NewsroomPage.OpenAsync(browser, new NewsroomClient(browser.Site.Address), link);
        page = tab.Page;

        await CreateAccountAsync();
        await ChooseColourAsync();
        await PublishAsync();
        await CorrectAsync();
        await PinAsync();

        await page.GotoAsync("/");
        await Expect(page.Locator(".masthead .name")).ToHaveTextAsync("The Lowmere Bell");
        await Expect(page.Locator("main h3").First).ToHaveTextAsync("Old bridge closes for repairs");
        await page.SaveForManualAsync("tutorial-home");
        Assert.DoesNotContain("**", unread);
    }

    private async Task CreateAccountAsync()
    {
        await FindField("Name").FillAsync("Mara Velde");
        await FindField("E-mail").FillAsync("mara@example.org");
        await FindField("Password").FillAsync(NewsroomClient.Password);
        await FindField("Publication’s name").FillAsync(ReadText("The Lowmere Bell"));
        await Expect(FindField("Publication’s language")).ToHaveValueAsync("en");
        await Expect(FindField("Time zone")).ToBeEditableAsync();
        await ChooseAsync("Create account");
        await Expect(page.GetByText("Set up your publication")).ToBeVisibleAsync();
        await page.SaveForManualAsync("tutorial-desk");
    }

    private async Task ChooseColourAsync()
    {
        await ChooseAsync("Settings");
        await page.SaveForManualAsync("tutorial-settings");
        await ChooseAsync("Name and logo");
        await FindField("Light design").FillAsync(ReadText("#1d5a8c"));
        await Expect(page.FrameLocator("#preview-stage iframe:first-child").Locator(".masthead .name"))
            .ToHaveTextAsync("The Lowmere Bell");
        await ChooseAsync("Save and publish");
        await Expect(page.GetByText("The settings were saved.")).ToBeVisibleAsync();
    }

    private async Task PublishAsync()
    {
        await ChooseAsync("Desk");
        await ChooseAsync("New article");
        await Expect(page.Locator(".text-page")).ToBeFocusedAsync();
        await page.Keyboard.TypeAsync(ReadText("Old bridge closes for repairs") + "\n");
        await page.Keyboard.TypeAsync(ReadText("Engineers have found a crack.") + "\n");
        await page.Keyboard.TypeAsync(ReadText("The bridge opens again on Saturday."));
        var chooser = await page.RunAndWaitForFileChooserAsync(() => ChooseAsync("Add a lead picture"));
        await chooser.SetFilesAsync(Path.Combine(TestEnvironment.Root, ReadText("deploy/samples/pictures/tides.webp")));
        await page.Locator(".text-photo input").First.FillAsync(ReadText("A tide gauge in calm water"));
        await OpenDraft.WaitUntilSavedAsync(page);
        await page.Locator(".text-headline").ClickAndWaitAsync();
        await page.SaveForManualAsync("tutorial-editor");
        await ChooseAsync("Publish");
        await Expect(page.Locator(".checklist")).ToContainTextAsync("Otherwise it goes to News.");
        await ChooseAsync("Publish now");
        await Expect(page.Locator(".receipts .done")).ToHaveCountAsync(3);
    }

    private async Task CorrectAsync()
    {
        await ChooseAsync("Keep editing");
        await page.Locator(".text-body p").First.ClickAndWaitAsync();
        await page.Keyboard.PressAsync("End");
        foreach (var _ in ReadText("Saturday") + ".")
            await page.Keyboard.PressAsync("Backspace");
        await page.Keyboard.TypeAsync(ReadText("Sunday") + ".");
        await ChooseAsync("Update");
        await Expect(page.Locator(".publish-diff ins")).ToContainTextAsync("Sunday");
        await ChooseAsync("Add a note for readers");
        await FindField("Text of the note").FillAsync(ReadText("We first gave the wrong day."));
        await page.SaveForManualAsync("correction");
        await ChooseAsync("Publish changes");
        await Expect(page.Locator(".receipts .done")).ToHaveCountAsync(3);
        await page.GotoAsync((await Find("View on the site").GetAttributeAsync("href"))!);
        await Expect(page.Locator("main")).ToContainTextAsync("The bridge opens again on Sunday.");
        await Expect(page.Locator("main")).ToContainTextAsync("We first gave the wrong day.");
    }

    private async Task PinAsync()
    {
        await page.GotoAsync("/newsroom");
        await ChooseAsync("Fronts");
        await ChooseAsync("Home page");
        await Expect(Find("Add articles")).ToBeVisibleAsync();
        await page.Locator("main [type=search]").FillAsync(ReadText("bridge"));
        await page.Keyboard.PressAsync("Enter");
        await Expect(page.Locator("#front-status")).ToContainTextAsync("Articles found");
        await page.GetByRole(AriaRole.Button, new() { Name = $"{ReadLabel("Add")} “Old bridge" }).ClickAndWaitAsync();
        await Expect(page.Locator("#front-status")).ToContainTextAsync("is now in place 1");
        await Expect(page.Locator(".fronts-row:not(.is-placed):visible")).ToHaveCountAsync(0);
        await page.SaveForManualAsync("tutorial-front");
        await ChooseAsync("Launch now");
        await Expect(page.Locator("#front-status")).ToContainTextAsync("The front is launched");
        await browser.Site.SettleAsync();
    }

    private Task ChooseAsync(string label) => Find(label).ClickAndWaitAsync();

    private ILocator Find(string label) =>
        page.GetByText(ReadLabel(label), new() { Exact = true }).Filter(new() { Visible = true }).First;

    private ILocator FindField(string label) => page.GetByLabel(ReadLabel(label), new() { Exact = true });

    // No label may be skipped, so that the tutorial has no step that the test lacks.
    private string ReadLabel(string label)
    {
        var next = Regex.Match(unread, @"\*\*(.+?)\*\*");
        Assert.Equal(label, next.Groups[1].Value);
        unread = unread[(next.Index + next.Length)..];
        return label;
    }

    private string ReadText(string text)
    {
        Assert.Contains($"`{text}`", unread.Split("**")[0]);
        return text;
    }
}
