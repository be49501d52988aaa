using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;

namespace Broadsheet.Tests.Browser;

/// <summary>Saves pictures of whole pages, for a failed check or for <c>tests/run --screenshots</c>.</summary>
internal static class Screenshots
{
    public static string Folder { get; } = Path.Combine(TestEnvironment.Root, "tests/out/screenshots");

    public static bool AreRequested => Environment.GetEnvironmentVariable("BROADSHEET_TEST_SCREENSHOTS") == "1";

    public static Task SaveIfRequestedAsync(IPage page, string name) =>
        AreRequested ? SaveAsync(page, name) : Task.CompletedTask;

    /// <summary>Returns the path of the file.</summary>
    public static async Task<string> SaveAsync(IPage page, string name)
    {
        var path = Path.Combine(Folder, $"{name}-{page.ViewportSize!.Width}.png".ToLowerInvariant());
        await page.ScreenshotAsync(
            new()
            {
                Path = path,
                FullPage = true,
                Animations = ScreenshotAnimations.Disabled,
                Caret = ScreenshotCaret.Initial,
            }
        );
        return path;
    }
}
