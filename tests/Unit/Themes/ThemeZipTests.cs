using Broadsheet.Themes;
using Xunit;
using static Broadsheet.Tests.Unit.Themes.TestThemes;

namespace Broadsheet.Tests.Unit.Themes;

public sealed class ThemeZipTests
{
    [Theory]
    [InlineData("harbour/", "__MACOSX/harbour/theme.json")]
    [InlineData("harbour/", "harbour/assets/.DS_Store")]
    [InlineData("harbour\\", "harbour\\assets\\Thumbs.db")]
    [InlineData("site-main/theme/", "site-main/node_modules/other/theme.json")]
    [InlineData("./", "notes..old.md")]
    [InlineData("", "assets/")]
    public void The_same_theme_has_the_same_id_however_it_was_saved_and_packed(string root, string extra)
    {
        var read = ThemeZip.Read(
            Zip((extra, ""), (root + "theme.json", "\uFEFF" + Manifest), (root + "partials/a.liquid", "a\r\nb"))
        );

        Assert.Equal(Create(("partials/a.liquid", "a\nb")).Version.Id, read.Value!.Version.Id);
        Assert.Empty(read.Value.Warnings);
    }

    [Theory]
    [InlineData("../outside.css", 1, 1, "leads out")]
    [InlineData("assets\\..\\..\\outside.css", 1, 1, "leads out")]
    [InlineData("/outside.css", 1, 1, "leads out")]
    [InlineData("assets/#.png", 1, 8_000_001, "8 MB")]
    [InlineData("assets/#.png", 3, 7_000_000, "20 MB")]
    [InlineData("assets/#.png", 501, 1, "500 files")]
    [InlineData("partials/#.liquid", 2, 600_000, "1 MB")]
    public void A_zip_beyond_the_limits_is_rejected_with_the_file_and_in_little_memory(
        string path,
        int count,
        int bytes,
        string reason
    )
    {
        var content = new byte[bytes];
        var zip = ThemeZip.Write(
            Enumerable.Range(1, count).ToDictionary(number => path.Replace("#", $"{number}"), _ => content)
        );
        var before = GC.GetAllocatedBytesForCurrentThread();

        var detail = ThemeZip.Read(zip).Problem!.Detail;

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, ThemePackage.MaxBytes);
        Assert.StartsWith(path.Replace("#", $"{count}") + ": ", detail);
        Assert.Contains(reason, detail);
    }

    [Fact]
    public void Every_damaged_or_cut_zip_is_read_or_rejected_without_an_exception()
    {
        var zip = Zip(("theme.json", Manifest), ("partials/a.liquid", "Words"));
        for (var place = 0; place < zip.Length; place++)
        {
            Assert.False(ThemeZip.Read(zip[..place]).Ok);
            var read = ThemeZip.Read([.. zip[..place], (byte)~zip[place], .. zip[(place + 1)..]]);
            Assert.True(read.Ok || read.Problem.Status is 400 or 413);
        }
    }

    [Theory]
    [InlineData(""" "contract":2 """, "\"contract\": 1")]
    [InlineData(""" "setings":{} """, "$.setings")]
    [InlineData(""" "settings":{"a":null} """, "settings, a")]
    [InlineData(""" "settings":{"a;}":{"type":"text","label":"A"}} """, "letters, digits")]
    [InlineData(""" "settings":{"a":{"type":"choice","label":"A"}} """, "options")]
    [InlineData(""" "settings":{"a":{"type":"colour","label":"A","default":"red;}"}} """, "#1a4d8f")]
    public void A_wrong_manifest_says_what_to_change(string field, string advice) =>
        Assert.Contains(advice, ThemeManifest.Parse($"{Manifest[..^1]},{field}}}").Problem!.Detail);
}
