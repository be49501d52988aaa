using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;

namespace Broadsheet.Tests.Browser;

/// <summary>An open page that has missed events compares itself with the current page.</summary>
public sealed class SilentVersionTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    // Stands in for the event stream and for the current page. The script decides as soon as it has the text.
    private const string Reconnect = """
        isUpdated => new Promise((done, fail) => {
          setTimeout(fail, 60000);
          const next = document.documentElement.cloneNode(true), data = next.querySelector('script[data-live]').dataset;
          data.version++;
          if (isUpdated) data.time++;
          const text = async () => {
            setTimeout(done);
            return next.outerHTML;
          };
          window.fetch = async () => ({ status: 200, text });
          window.EventSource = class extends EventTarget {
            constructor() { super(); setTimeout(() => this.dispatchEvent(new MessageEvent('sync'))); }
            close() {}
          };
          dispatchEvent(new Event('pagehide'));
          document.dispatchEvent(new Event('visibilitychange'));
        })
        """;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_missed_version_is_reported_only_if_it_has_a_new_update_time(bool isUpdated)
    {
        var id = await browser.Site.PostArticleAsync(
            new
            {
                guid = "ferry",
                headline = "Ferry runs",
                section = "News",
                language = "en",
                body = "<p>Words.</p>",
            }
        );
        var path = await browser.Site.WaitForPathAsync(id);
        await browser.Site.ExpectAsync("its page", async () =>
            (await browser.Site.GetTextAsync(path)).Contains("Ferry runs", StringComparison.Ordinal)
        );
        var page = await browser.OpenAsync(path);
        await page.EvaluateAsync(Reconnect, isUpdated);
        await Assertions.Expect(page.Locator(".live p")).ToHaveCountAsync(isUpdated ? 1 : 0);
        await page.Context.CloseAsync();
    }
}
