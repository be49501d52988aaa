using Broadsheet.Newsroom.Help;
using Broadsheet.Tests.Unit.Rules;
using Markdig;
using Markdig.Renderers.Html;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Broadsheet.Tests.Unit.Manual;

/// <summary>A Markdown file of the repository.</summary>
internal sealed class Document
{
    private static readonly string[] Folders = ["docs", "services", "gateway", "deploy/observability", "tests"];
    private static readonly string[] Output = ["bin", "obj", "out", "node_modules", "data"];

    // The help and the website leave these out.
    private static readonly string[] ForContributors =
    [
        "docs/decisions/",
        "docs/internals/",
        "docs/architecture.md",
        "docs/dependencies.md",
    ];

    private static readonly Lazy<List<Document>> Documents = new(ReadAll);

    private Document(string fullPath)
    {
        Path = GetRelativePath(fullPath);
        Text = File.ReadAllText(fullPath);
        Syntax = Markdown.Parse(Text, ManualReader.Pipeline);
    }

    public static IReadOnlyList<Document> All => Documents.Value;

    public static Document Index => new(GetFullPath("docs/README.md"));

    /// <summary>Its path from the repository's root.</summary>
    public string Path { get; }

    public string Text { get; }

    public MarkdownDocument Syntax { get; }

    public bool IsInManual => IsBelow("docs/") && !IsBelow(ForContributors);

    /// <summary>Its words as <c>wc -w</c> counts them, without a generated rest.</summary>
    public int WordCount => CountWords(Text.Split(ManualReader.GeneratedMark)[0]);

    public IEnumerable<string?> Anchors =>
        Syntax.Descendants<HeadingBlock>().Select(heading => heading.GetAttributes().Id);

    public static string GetFullPath(string path) => System.IO.Path.Combine(ProjectReferenceTests.RepositoryRoot, path);

    public static string Read(string path) => File.ReadAllText(GetFullPath(path));

    public static int CountWords(string text) => text.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries).Length;

    /// <summary>The full paths of the files below a folder, without the output of builds and tests.</summary>
    public static IEnumerable<string> ListFiles(string folder) =>
        Directory
            .EnumerateDirectories(GetFullPath(folder))
            .Where(inner => !Output.Contains(System.IO.Path.GetFileName(inner)))
            .SelectMany(ListFiles)
            .Concat(Directory.EnumerateFiles(GetFullPath(folder)));

    public static Document? Find(string path) => All.FirstOrDefault(document => document.Path == path);

    public bool IsBelow(params string[] prefixes) =>
        prefixes.Any(prefix => Path.StartsWith(prefix, StringComparison.Ordinal));

    /// <summary>Its links and pictures within the repository, each with its target's path from the root.</summary>
    public IEnumerable<(string Path, string Anchor)> ListLinks() =>
        from link in Syntax.Descendants<LinkInline>()
        let target = new Uri(new Uri("repository://root/" + Path), link.Url)
        where target.Scheme == "repository"
        select (
            Uri.UnescapeDataString(target.AbsolutePath[1..]),
            Uri.UnescapeDataString(target.Fragment.TrimStart('#'))
        );

    /// <summary>The links below each heading of the second level, as they are written.</summary>
    public ILookup<string, string> ListParts()
    {
        var headings = Syntax.OfType<HeadingBlock>().Where(heading => heading.Level == 2).ToList();
        return Syntax
            .Descendants<LinkInline>()
            .Where(link => link.Span.Start > headings[0].Span.Start)
            .ToLookup(
                link => headings.Last(one => one.Span.Start < link.Span.Start).Inline!.FirstChild!.ToString()!,
                link => link.Url!
            );
    }

    private static List<Document> ReadAll()
    {
        var files = Directory.EnumerateFiles(GetFullPath("")).Concat(Folders.SelectMany(ListFiles));
        return
        [
            .. files.Where(file => file.EndsWith(".md", StringComparison.Ordinal)).Select(file => new Document(file)),
        ];
    }

    private static string GetRelativePath(string fullPath) =>
        System.IO.Path.GetRelativePath(ProjectReferenceTests.RepositoryRoot, fullPath);
}
