using Microsoft.Playwright;

namespace Broadsheet.Tests.Browser.Manual;

/// <summary>Takes the screenshots that <c>docs/screenshots</c> copies into the manual.</summary>
internal static class ManualScreenshots
{
    public static async Task SaveForManualAsync(this IPage page, string name)
    {
        if (!Screenshots.AreRequested)
            return;
        foreach (var frame in page.Frames)
            await frame.WaitForFunctionAsync(
                """
                () => [...document.images].every(image =>
                  image.complete || !image.checkVisibility() || image.getBoundingClientRect().top > innerHeight)
                """
            );
        await page.ScreenshotAsync(new() { Path = Path.Combine(Screenshots.Folder, "manual", name + ".png") });
    }
}
