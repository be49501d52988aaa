using System.Text.RegularExpressions;
using Microsoft.Playwright;

namespace Broadsheet.Tests.Browser;

/// <summary>Actions that return only when the page is ready for the next one.</summary>
/// <remarks>
/// Playwright's own waits for a load state or a URL look at the page first and listen for its events afterwards. They
/// miss an event that arrives in between, and then time out (microsoft/playwright-dotnet#3364).
/// </remarks>
internal static class PageActions
{
    /// <summary>
    /// Clicks, and if that opens another page, waits until it is parsed and its scripts have run. Playwright's own
    /// click returns at the first byte.
    /// </summary>
    public static async Task ClickAndWaitAsync(this ILocator control)
    {
        await control.ClickAsync();
        await WaitForStateAsync(control.Page, LoadState.DOMContentLoaded);
    }

    /// <summary>Waits until the current page has loaded, with its stylesheets and pictures.</summary>
    public static Task WaitUntilLoadedAsync(this IPage page) => WaitForStateAsync(page, LoadState.Load);

    /// <summary>Waits until a page has loaded whose URL matches a regular expression.</summary>
    public static async Task WaitUntilLoadedAsync(this IPage page, string urlPattern)
    {
        await Assertions.Expect(page).ToHaveURLAsync(new Regex(urlPattern));
        await page.WaitUntilLoadedAsync();
    }

    // Listens before Playwright looks at the page, so that one of the two sees the event.
    private static async Task WaitForStateAsync(IPage page, LoadState state)
    {
        var reached = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        if (state == LoadState.Load)
            page.Load += OnReached;
        else
            page.DOMContentLoaded += OnReached;

        try
        {
            var first = await Task.WhenAny(reached.Task, page.WaitForLoadStateAsync(state));
            await first;
        }
        finally
        {
            page.Load -= OnReached;
            page.DOMContentLoaded -= OnReached;
        }

        void OnReached(object? sender, IPage source) => reached.TrySetResult();
    }
}
