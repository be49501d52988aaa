using Broadsheet.Tests.EndToEnd.Exports;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Pictures;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Imports;

/// <summary>Animations move in and out with their motion. The web server is the old site.</summary>
public sealed class ImportedAnimationTests(OneProcessSite site)
    : WebServerTestBase(site.TestHostName),
        IClassFixture<OneProcessSite>
{
    [Fact]
    public async Task An_imported_GIF_moves_in_its_article_at_its_old_URL_and_in_an_export()
    {
        var export = new TestExport(GetAddress(""));
        var oldPath = export.GetUploadPath("map.gif");

        await site.ImportAsync(export.WordPress(export.Post(1, "Map", $"<p>The storm.</p><img src='{oldPath}'>")));

        var path = await site.WaitForTargetAsync(oldPath);
        Assert.EndsWith("/animation.webp", path);
        Assert.Contains(
            $"srcset=\"{path}\"",
            await site.GetTextAsync(await site.WaitForTargetAsync(export.GetPermalink(1)))
        );
        var folder = await ExportFolder.DownloadAsync(site);
        Assert.Equal(await site.Reader.GetByteArrayAsync(path), await File.ReadAllBytesAsync(folder.Root + path));
        Assert.Contains(folder.Items, item => item.Value.Contains(path + '"', StringComparison.Ordinal));
    }

    protected override async Task RespondAsync(HttpContext context) =>
        await context.Response.Body.WriteAsync(SamplePictures.AnimatedGif());
}
