using Microsoft.Playwright;

namespace Broadsheet.Tests.Browser;

/// <summary>Actions that return only when the page is ready for the next one.</summary>
internal static class PageActions
{
    /// <summary>
    /// Clicks, and if that opens another page, waits until it is parsed and its scripts have run. Playwright's own
    /// click returns at the first byte.
    /// </summary>
    public static async Task ClickAndWaitAsync(this ILocator control)
    {
        await control.ClickAsync();
        await control.Page.WaitForLoadStateAsync(LoadState.DOMContentLoaded);
    }
}
