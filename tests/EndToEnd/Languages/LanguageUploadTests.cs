using System.Net;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Urls;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Languages;

[Trait("level", "all")]
public sealed class LanguageUploadTests
{
    public static string Welsh => Path.Combine(TestEnvironment.Root, "tests/EndToEnd/Languages/cy.json");

    [Fact]
    public async Task Twenty_Welsh_texts_reach_readers_staff_the_gateway_and_a_restored_site()
    {
        await using var site = new OneProcessSite { Settings = { ["Site__Language"] = "cy" } };
        await site.InitializeAsync();
        Assert.Contains("20 new texts", (await CommandLine.RunAsync(site, "language", "check", "cy", Welsh)).Output);
        await UploadAsync(site);
        Assert.Contains("Dolen &lt;b&gt;annilys", await site.GetTextAsync("/search?q=%FF"));
        await site.ExpectTextAsync("/search?q=Siân", "1 erthygl");
        var folder = Path.Combine(site.Folder, "backup");
        await CommandLine.RunAsync(site, "backup", folder);

        await using var restored = new OneProcessSite { Settings = { ["Site__Language"] = "cy" } };
        await restored.InitializeAsync();
        await CommandLine.RunAsync(restored, "restore", folder);
        await restored.ExpectTextAsync("/", "Chwilio");
        await ApiCall.SendAsync(restored, "DELETE /api/site/languages/cy");
        await restored.ExpectTextAsync("/", "Skip to content");
    }

    internal static async Task UploadAsync(TestSite site)
    {
        var story = new TestStory(site);
        await story.PostAsync(new { language = "cy-GB", bylines = "Siân".Split() });
        await story.WaitForPageAsync("By ");
        var reply = await ApiCall.SendAsync(site, "PUT /api/site/languages/CY", await File.ReadAllBytesAsync(Welsh));
        Assert.Equal("20", reply["texts"]);

        await story.WaitForPageAsync("Gan ");
        using var owner = await NewsroomClient.CreateAsync(site, "administrator");
        owner.Http.DefaultRequestHeaders.AcceptLanguage.ParseAdd("cy-GB");
        var page = await owner.GetPageAsync("/newsroom/sources");
        Assert.Contains("Gosodiadau &lt;b&gt;", page);
        Assert.Contains("Ffynonellau &lt;b&gt;", page);
        Assert.Contains("Skip to content", WebUtility.HtmlDecode(page));
    }
}
