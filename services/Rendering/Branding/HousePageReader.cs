using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Site.Urls;
using Markdig;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Broadsheet.Rendering.Branding;

/// <summary>
/// Reads the pages of the house: Markdown files (CommonMark, with tables and footnotes). <c>about.md</c> becomes
/// <c>/about</c>; the files of another edition are in a folder with the name of its address, such as <c>fa</c>.
/// </summary>
internal static partial class HousePageReader
{
    private const int MaxPages = 50;
    private const int MaxBytes = 256 * 1024;

    // HTML in the text is shown as text: pages hold no script, and no style of their own.
    private static readonly MarkdownPipeline Pipeline = new MarkdownPipelineBuilder()
        .UsePipeTables()
        .UseFootnotes()
        .UseAutoLinks()
        .DisableHtml()
        .Build();

    /// <summary>The pages in <paramref name="folder"/>, by file name; none if there is no such folder.</summary>
    /// <exception cref="InvalidDataException">A file is too large, or its address is taken; the message says which.
    /// </exception>
    public static IReadOnlyList<HousePage> Read(string? folder, IReadOnlyList<Edition> editions) =>
        [
            .. editions.SelectMany(edition =>
                FindFiles(folder is null ? null : Path.Combine(folder, edition.Segment))
                    .Select(file => ReadFile(file, edition))
                    .OfType<HousePage>()
            ),
        ];

    // Hidden files are skipped: macOS writes ._about.md beside about.md.
    private static IEnumerable<string> FindFiles(string? folder) =>
        Directory.Exists(folder)
            ? Directory
                .EnumerateFiles(
                    folder,
                    "*.md",
                    new EnumerationOptions { MatchCasing = MatchCasing.CaseInsensitive, IgnoreInaccessible = false }
                )
                .Order(StringComparer.OrdinalIgnoreCase)
                .Take(MaxPages)
            : [];

    // Null for a draft.
    private static HousePage? ReadFile(string file, Edition edition)
    {
        var name = Path.GetFileNameWithoutExtension(file);
        var slug = Slug.Create(name);
        if (slug.Length == 0 || !ReservedPaths.IsFreeForPage(slug))
            throw new InvalidDataException($"{file}: the site itself uses the path /{slug}; rename the file.");
        if (new FileInfo(file).Length > MaxBytes)
            throw new InvalidDataException($"{file}: a page may have at most {MaxBytes / 1024} KB.");
        var (fields, text) = FrontMatter.Split(TextFile.Read(file, edition.Language));
        if (fields.GetValueOrDefault("draft") == "true" || fields.GetValueOrDefault("published") == "false")
            return null;
        var document = Markdown.Parse(SpaceAfterMarker().Replace(text, "$1 "), Pipeline);
        var title = fields.GetValueOrDefault("title") is { Length: > 0 } stated ? stated : name;
        if (document.FirstOrDefault() is HeadingBlock { Level: 1 } heading)
        {
            title = GetText(heading.Inline);
            document.Remove(heading);
        }
        return new HousePage(
            edition,
            $"{edition.PathPrefix}/{SectionAddresses.Encode(ReservedPaths.GetPageSegment(slug))}",
            title,
            SafeHtml.FromTrusted(document.ToHtml(Pipeline))
        );
    }

    // Keyboards type a no-break or wide space after the marker of a heading or list. CommonMark needs a plain one.
    [GeneratedRegex(
        @"^( *(?:#{1,6}|[-*+]|[0-9]{1,9}\.))[\p{Zs}-[ ]]",
        RegexOptions.Multiline,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex SpaceAfterMarker();

    private static string GetText(ContainerInline? inline) =>
        inline
            ?.Descendants<LeafInline>()
            .Aggregate(new StringBuilder(), (text, part) =>
                text.Append(part is CodeInline code ? code.Content : part.ToString())
            )
            .ToString()
        ?? "";
}
