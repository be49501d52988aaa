using System.Text;
using Broadsheet.Hosting.Disk;
using Broadsheet.Site;

namespace Broadsheet.Rendering.Branding;

/// <summary>
/// Reads the publication's own files for the root of the site, such as <c>ads.txt</c>, <c>llms.txt</c> or a search
/// engine's proof of ownership.
/// </summary>
internal static class RootFileReader
{
    // RFC 8615.
    private const string WellKnown = ".well-known";

    private const string PlainText = "text/plain; charset=utf-8";
    private const string Json = "application/json; charset=utf-8";
    private const int MaxFiles = 50;
    private const int MaxBytes = 256 * 1024;

    /// <summary>The files in <paramref name="folder"/> and in its <c>.well-known</c>; none if missing.</summary>
    /// <exception cref="InvalidDataException">
    /// A file is too large or of an unsupported type; the message says which.
    /// </exception>
    public static IReadOnlyList<Asset> Read(string? folder, string language) =>
        Directory.Exists(folder)
            ?
            [
                .. FindFiles(folder).Select(file => ReadFile(file, "/", language)),
                .. FindFiles(Path.Combine(folder, WellKnown))
                    .Select(file => ReadFile(file, $"/{WellKnown}/", language)),
            ]
            : [];

    /// <summary>The files that the settings have.</summary>
    public static IEnumerable<Asset> FromSettings(SiteOptions site) =>
        site
            .Files.Concat(
                string.IsNullOrWhiteSpace(site.AdsTxt)
                    ? []
                    : [new() { Name = "ads.txt", Content = site.AdsTxt.TrimEnd() + "\n" }]
            )
            .Select(file => (file.Name, Content: Encoding.UTF8.GetBytes(file.Content)))
            .Select(file => new Asset(
                "/" + file.Name,
                FindType(file.Name, file.Content, isWellKnown: true)!,
                file.Content
            ));

    private static string? FindType(string file, byte[] content, bool isWellKnown) =>
        Path.GetExtension(file).ToLowerInvariant() switch
        {
            ".txt" => PlainText,
            ".html" => "text/html; charset=utf-8",
            ".xml" => "application/xml; charset=utf-8",
            ".json" => Json,
            // Most well-known URLs have no extension.
            _ when isWellKnown => content is [(byte)'{', ..] ? Json : PlainText,
            _ => null,
        };

    private static IEnumerable<string> FindFiles(string folder) =>
        (Directory.Exists(folder) ? Directory.EnumerateFiles(folder) : [])
            .Where(file => !Path.GetFileName(file).StartsWith('.'))
            .Order(StringComparer.Ordinal)
            .Take(MaxFiles);

    private static Asset ReadFile(string file, string parent, string language)
    {
        if (new FileInfo(file).Length > MaxBytes)
            throw new InvalidDataException($"{file}: a file at the root may have at most {MaxBytes / 1024} KB.");
        var (extension, content) = (Path.GetExtension(file).ToLowerInvariant(), File.ReadAllBytes(file));
        var mediaType = FindType(file, content, parent != "/")
            ?? throw new InvalidDataException($"{file}: only .txt, .html, .xml and .json files can be at the root.");
        return new Asset(
            parent + Path.GetFileName(file),
            mediaType,
            extension == ".txt" ? Encoding.UTF8.GetBytes(TextFile.Read(file, language)) : content
        );
    }
}
