using Deque.AxeCore.Commons;
using Microsoft.Playwright;
using Xunit;

namespace Broadsheet.Tests.Browser;

/// <summary>Checks the accessibility and the width of a page in its current state.</summary>
internal static class PageChecks
{
    // A colour in the middle of its transition has a contrast that nobody designed.
    private const string RunAxe = """
        async only => {
          for (const animation of document.getAnimations())
            if (Number.isFinite(animation.effect.getComputedTiming().endTime)) animation.finish();
          const { violations } = await axe.run(document, {
            iframes: false,
            resultTypes: ['violations'],
            rules: { 'target-size': { enabled: true } },
            ...(only && { runOnly: only }),
          });
          return violations.map(({ id, nodes }) => `${id} at ${nodes.map(node => node.target).join(', ')}`);
        }
        """;

    private static readonly string Axe = new BundledAxeScriptProvider().GetScript();

    // The other rules read the markup, which is the same in every colour scheme and direction of writing.
    private static readonly string[] AppearanceRules =
    [
        "color-contrast",
        "link-in-text-block",
        "scrollable-region-focusable",
        "target-size",
    ];

    /// <summary>Asserts that axe finds nothing, and that the page does not scroll sideways.</summary>
    public static async Task AssertAccessibleAsync(this IPage page, string name) =>
        await AssertNoFaultsAsync(page, name, await page.FindViolationsAsync());

    /// <summary>Checks only colours and layout, of a page that has passed in another scheme or direction.</summary>
    public static async Task AssertAppearanceAsync(this IPage page, string name) =>
        await AssertNoFaultsAsync(page, name, await page.FindViolationsAsync(AppearanceRules));

    /// <summary>Asserts that the page does not scroll sideways. Unlike axe, this works without JavaScript.</summary>
    public static Task AssertFitsAsync(this IPage page, string name) => AssertNoFaultsAsync(page, name, []);

    /// <summary>Each rule of axe that the page breaks, with the elements that break it.</summary>
    /// <remarks>
    /// Axe is loaded once for a page; its package for Playwright does so three times for each look, which takes longer
    /// than the check. Frames are not checked, so only previews of readers' pages may be in one.
    /// </remarks>
    public static async Task<string[]> FindViolationsAsync(this IPage page, string[]? rules = null)
    {
        await page.WaitUntilLoadedAsync();
        Assert.All(page.MainFrame.ChildFrames, frame => Assert.StartsWith("preview", frame.Name));
        if (!await page.EvaluateAsync<bool>("() => 'axe' in window"))
            await page.EvaluateAsync(Axe);
        return await page.EvaluateAsync<string[]>(RunAxe, rules);
    }

    private static async Task AssertNoFaultsAsync(IPage page, string name, string[] violations)
    {
        await page.WaitUntilLoadedAsync();
        var faults = violations.ToList();
        var width = await page.EvaluateAsync<int>("() => document.documentElement.scrollWidth");
        if (width > page.ViewportSize!.Width)
            faults.Add($"the page is {width} px wide");
        if (faults.Count > 0)
            Assert.Fail($"{await Screenshots.SaveAsync(page, name)}: {string.Join("; ", faults)}");
        await Screenshots.SaveIfRequestedAsync(page, name);
    }
}
