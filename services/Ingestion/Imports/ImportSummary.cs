using Broadsheet.Contracts;
using Broadsheet.Formats.Archives;

namespace Broadsheet.Ingestion.Imports;

/// <summary>
/// Adds up the posts of a dry run: their numbers, the names that hold them, and notes that need no action.
/// </summary>
internal sealed class ImportSummary
{
    private const int MaxDoubts = 100;

    private readonly Dictionary<string, ImportDoubt> doubts = [];
    private readonly Dictionary<Finding, (int Posts, string Title)> routine = [];

    // Ghost lists no sections: they come from the posts' first tags.
    private readonly HashSet<string> sections = [];
    private ImportCounts counts = new();

    /// <summary>Number of terms, posts, pages and threads.</summary>
    public int Entries { get; private set; }

    public ImportCounts Counts => counts with { Sections = Math.Max(counts.Sections, sections.Count) };

    public void Add(ImportBatch batch, IReadOnlyList<string> harmlessNames)
    {
        var articles = batch.Posts.FindAll(post => post.Target == ImportTarget.Article);
        sections.UnionWith(articles.Select(post => post.Article.Section[0]));
        Entries += batch.Terms.Count + batch.Posts.Count + (batch.Comments?.Threads.Count ?? 0);
        counts = counts with
        {
            Published = counts.Published + articles.Count(post => post.IsPublic()),
            Scheduled = counts.Scheduled + articles.Count(post => !post.IsPublic()),
            Drafts = counts.Drafts + batch.Posts.Count(post => post.Target == ImportTarget.Draft),
            Binned = counts.Binned + batch.Posts.Count(post => post.Target == ImportTarget.Bin),
            Review = counts.Review + batch.Posts.Count(post => post.Target == ImportTarget.Review),
            Pages = counts.Pages + batch.Posts.Count(post => post.IsPage()),
            Sections =
                counts.Sections + batch.Terms.Count(term => ListImporter.GetKind(term) == ArchiveTermKind.Category),
            Topics = counts.Topics + batch.Terms.Count(term => ListImporter.GetKind(term) == ArchiveTermKind.Tag),
            Authors = counts.Authors + batch.Terms.Count(term => term.Kind == ArchiveTermKind.Author),
        };
        foreach (var post in batch.Posts)
        {
            var title = post.Article.Headline;
            foreach (var text in post.RoutineNotes?.Select(Finding.Quote) ?? post.RoutineFindings)
                routine[text] = routine.TryGetValue(text, out var known) ? (known.Posts + 1, known.Title) : (1, title);
            foreach (
                var (name, sample) in post.UnknownNames.ExceptBy(
                    harmlessNames,
                    unknown => unknown.Name,
                    StringComparer.OrdinalIgnoreCase
                )
            )
                doubts[name] = doubts.TryGetValue(name, out var doubt)
                    ? doubt with
                    {
                        Posts = doubt.Posts + 1,
                    }
                    : new(name, 1, title, sample);
        }
    }

    public List<ImportDoubt> ListDoubts() => [.. doubts.Values.OrderByDescending(doubt => doubt.Posts).Take(MaxDoubts)];

    /// <summary>One line for all posts with the same note.</summary>
    public List<ImportNote> ListRoutineNotes() =>
        [
            .. routine.Select(note =>
                note.Value is (1, var title)
                    ? new ImportNote(ImportNote.Changed, title, note.Key)
                    : new(
                        ImportNote.Changed,
                        null,
                        new Finding(
                            "import.manyPosts",
                            $"{note.Value.Posts:N0} posts, such as “{note.Value.Title}”:"
                        ).Then(note.Key)
                    )
            ),
        ];
}
