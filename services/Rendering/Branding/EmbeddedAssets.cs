using System.Text;
using Broadsheet.Rendering.Layout;

namespace Broadsheet.Rendering.Branding;

/// <summary>The embedded files of the site's design. Scripts and stylesheets come from <c>Minified</c>.</summary>
internal static class EmbeddedAssets
{
    public static Asset Icon { get; } = Asset.Create("favicon.svg", "image/svg+xml", Read("favicon.svg"));

    // Videos stay with their sources, but the samples have no other server.
    private static readonly Asset SampleVideo = new("/assets/sample-comet.webm", "video/webm", Read("comet.webm"));

    public static IReadOnlyList<Asset> All { get; } =
    [Icon, .. ListScripts().Select(PageScript.Load), PageScript.NoPicture, SampleVideo];

    /// <summary>Reads an embedded file as UTF-8.</summary>
    public static string ReadText(string file) => Encoding.UTF8.GetString(Read(file));

    /// <summary>Reads an embedded file.</summary>
    public static byte[] Read(string file)
    {
        using var stream = typeof(EmbeddedAssets).Assembly.GetManifestResourceStream("Assets/" + file)!;
        var content = new byte[stream.Length];
        stream.ReadExactly(content);
        return content;
    }

    // The worker has a fixed URL, and the script of breaking news stands in the page.
    private static IEnumerable<string> ListScripts() =>
        typeof(EmbeddedAssets)
            .Assembly.GetManifestResourceNames()
            .Where(name => name.EndsWith(".js", StringComparison.Ordinal))
            .Select(name => name["Assets/".Length..])
            .Except(["sw.js", "breaking.js"])
            .Order(StringComparer.Ordinal);
}
