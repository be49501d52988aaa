using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Social;
using Broadsheet.Tests.Unit.Social.Fakes;
using Microsoft.Playwright;
using Xunit;

namespace Broadsheet.Tests.Browser;

public sealed class SocialJourneyTests
{
    [Fact]
    public async Task An_owner_connects_a_channel_writes_a_post_and_finishes_its_kill()
    {
        var site = new OneProcessSite();
        await using var browser = new BrowserFixture { Site = site };
        await browser.InitializeAsync();
        await using var telegram = await TestAccount.StartAsync(site, "Telegram", mode: null);
        await using var mastodon = await TestAccount.StartAsync(site, "Mastodon");
        await using var tab = await NewsroomPage.OpenAsync(browser, "administrator", "/newsroom/social");
        var page = tab.Page;
        var form = page.Locator("#Telegram");
        await form.GetByText("Telegram", new() { Exact = true }).ClickAsync();
        await form.GetByLabel("Channel").FillAsync("https://t.me/paper");
        await form.GetByLabel("Server").FillAsync(telegram.Server);
        ((FakeTelegram)telegram.Network).MayPost = false;
        await form.GetByLabel("Bot token").FillAsync(FakeNetwork.Token);
        await PressAsync("Connect");
        await CheckAsync("accounts", "Make the bot an administrator");
        ((FakeTelegram)telegram.Network).MayPost = true;
        await form.GetByLabel("Bot token").FillAsync(FakeNetwork.Token);
        await PressAsync("Connect");
        await Assertions.Expect(page.GetByText("The account is saved.")).ToBeVisibleAsync();

        var draft = await tab.Person.PostJsonAsync(
            "/newsroom/api/drafts",
            new
            {
                article = new
                {
                    headline = "Ferry returns",
                    standfirst = "It sails at six.",
                    body = "<p>At last.</p>",
                },
            }
        );
        await page.GotoAsync($"/newsroom/drafts/{draft["id"]}");
        await page.Locator("#open-publish").ClickAsync();
        await page.GetByLabel("Post to Mastodon").UncheckAsync();
        var choice = page.GetByRole(AriaRole.Group, new() { Name = "Telegram @paper" });
        await choice.GetByRole(AriaRole.Checkbox).CheckAsync();
        await choice.GetByText("See and change").ClickAsync();
        await Assertions.Expect(choice).ToContainTextAsync("It sails at six.");
        await choice.GetByLabel("Your own text").FillAsync("All aboard <&>");
        await CheckAsync("dialog", "Post to Telegram");
        telegram.Network.Faults.Enqueue(FakeFault.LostResponse);
        await page.Locator("#publish .primary").ClickAsync();
        var post = await Poll.ForAsync("the post", () =>
            Task.FromResult(telegram.Network.Posts.Values.SingleOrDefault())
        );
        var id = post.Text[^16..];
        Assert.StartsWith("All aboard <&>", post.Text);
        await site.SettleAsync();
        await site.AdvanceAsync(TimeSpan.FromMinutes(1));
        Assert.Empty(mastodon.Network.Posts);
        await page.GotoAsync($"/newsroom/articles/{id}");
        await CheckAsync("card", "Outcome unknown");
        await page.GetByText("Manage the posts").ClickAndWaitAsync();
        await CheckAsync("posts", "Send again");

        await ApiCall.SendAsync(site, $"POST /api/articles/{id}/kill", new { reason = "Wrong" });
        await site.SettleAsync();
        await page.GotoAsync($"/newsroom/articles/{id}/kill");
        await CheckAsync("kill", "Needs a person");
        await page.GetByText("Manage the posts").ClickAndWaitAsync();
        await page.GetByLabel("Link of the post").FillAsync("https://t.me/paper/" + post.Id);
        await PressAsync("Save link");
        await telegram.WaitForRemovalAsync(id);

        Task PressAsync(string name) =>
            page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true }).ClickAndWaitAsync();

        async Task CheckAsync(string name, string words)
        {
            await Assertions.Expect(page.GetByText(words)).ToBeVisibleAsync();
            await page.SetViewportSizeAsync(390, 844);
            await page.AssertFitsAsync($"social-{name}-phone");
            await page.SetViewportSizeAsync(1280, 900);
            await tab.CheckAsync("social-" + name);
        }
    }
}
