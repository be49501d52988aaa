using System.Text;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Site;
using Markdig;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Broadsheet.Rendering.Branding;

/// <summary>
/// Reads the pages of the house: Markdown files (CommonMark, with tables and footnotes). <c>about.md</c> becomes
/// <c>/about</c>; the files of another edition are in a folder with the name of its address, such as <c>fa</c>.
/// </summary>
internal static class HousePageReader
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
            ),
        ];

    private static IEnumerable<string> FindFiles(string? folder) =>
        Directory.Exists(folder)
            ? Directory.EnumerateFiles(folder, "*.md").Order(StringComparer.OrdinalIgnoreCase).Take(MaxPages)
            : [];

    private static HousePage ReadFile(string file, Edition edition)
    {
        var name = Path.GetFileNameWithoutExtension(file);
        var slug = Slug.Create(name);
        if (slug.Length == 0 || !ReservedPaths.IsFreeForPage(slug))
            throw new InvalidDataException($"{file}: the site itself uses the path /{slug}; rename the file.");
        if (new FileInfo(file).Length > MaxBytes)
            throw new InvalidDataException($"{file}: a page may have at most {MaxBytes / 1024} KB.");
        var document = Markdown.Parse(File.ReadAllText(file), Pipeline);
        var title = name;
        if (document.FirstOrDefault() is HeadingBlock { Level: 1 } heading)
        {
            title = GetText(heading.Inline);
            document.Remove(heading);
        }
        return new HousePage(
            edition,
            $"{edition.PathPrefix}/{SectionAddresses.Encode(slug)}",
            title,
            SafeHtml.FromTrusted(document.ToHtml(Pipeline))
        );
    }

    private static string GetText(ContainerInline? inline) =>
        inline
            ?.Descendants<LeafInline>()
            .Aggregate(new StringBuilder(), (text, part) =>
                text.Append(part is CodeInline code ? code.Content : part.ToString())
            )
            .ToString()
        ?? "";
}
