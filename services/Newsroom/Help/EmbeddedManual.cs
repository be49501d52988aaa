using System.Collections.Frozen;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Layout;

namespace Broadsheet.Newsroom.Help;

/// <summary>
/// The manual of this version. The build embeds the files of <c>docs</c>, so every package has them. They are read
/// when somebody first asks for help.
/// </summary>
internal static class EmbeddedManual
{
    private static readonly Lazy<FrozenDictionary<string, ManualPage>> PagesByUrl = new(ReadPages);

    public static IEnumerable<ManualPage> Pages => PagesByUrl.Value.Values.OrderBy(page => page.Url);

    /// <summary>The parts of the manual, as its index lists them.</summary>
    public static IEnumerable<ManualSection> Parts => PagesByUrl.Value[ManualUrl.Root].Sections.Skip(1);

    public static ManualPage? Find(string url) => PagesByUrl.Value.GetValueOrDefault(url);

    /// <summary>The sections whose heading has all these words or their beginnings, the closest match first.</summary>
    public static IEnumerable<ManualSection> FindHeadings(string query)
    {
        var words = query.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        return from page in Pages
            from section in page.Sections
            where words.All(word => $" {section.Heading}".Contains($" {word}", StringComparison.OrdinalIgnoreCase))
            orderby page.IsGuide descending, section.Heading.Length
            select section;
    }

    private static FrozenDictionary<string, ManualPage> ReadPages() =>
        StaticAssets
            .ReadResources("Manual/")
            // A build on Windows writes backslashes.
            .Select(file => ManualReader.Read(file.Name.Replace('\\', '/'), Encoding.UTF8.GetString(file.Content)))
            .ToFrozenDictionary(page => page.Url);
}
