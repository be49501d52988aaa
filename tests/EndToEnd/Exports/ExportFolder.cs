using System.Formats.Tar;
using System.Xml.Linq;
using Broadsheet.Tests.EndToEnd.Shapes;

namespace Broadsheet.Tests.EndToEnd.Exports;

/// <summary>An unpacked export of a site.</summary>
public sealed class ExportFolder(string root)
{
    public static readonly XNamespace Wp = "http://wordpress.org/export/1.2/";

    public string Root => root;

    public string[] Parts => [.. Directory.GetFiles(Path.Combine(root, "wordpress")).Order()];

    public IEnumerable<XElement> Items => Parts.SelectMany(part => XDocument.Load(part).Descendants("item"));

    public static async Task<ExportFolder> DownloadAsync(TestSite site, string query = "")
    {
        await site.SettleAsync();
        return await UnpackAsync(await site.Operator.GetStreamAsync("/api/export/wxr.tar" + query));
    }

    public static async Task<ExportFolder> UnpackAsync(Stream tar)
    {
        var folder = TestEnvironment.CreateFolder("export");
        await TarFile.ExtractToDirectoryAsync(tar, folder, overwriteFiles: false);
        return new(Directory.GetDirectories(folder).Single());
    }

    public XElement? FindPost(TestStory story) =>
        Items.SingleOrDefault(item => item.Element("guid")!.Value.EndsWith("/articles/" + story.Id));

    public string Read(string name) => File.ReadAllText(Path.Combine(root, name));

    /// <summary>The files whose name or content has a word.</summary>
    public IEnumerable<string> Search(string word) =>
        Directory
            .GetFiles(root, "*", SearchOption.AllDirectories)
            .Where(file => file.Contains(word) || File.ReadAllText(file).Contains(word));
}
