using Broadsheet.Contracts;

namespace Broadsheet.Ingestion.Imports;

/// <summary>The outcome of one batch.</summary>
internal sealed class ImportTally
{
    public int Added { get; set; }
    public int Updated { get; set; }
    public int Skipped { get; set; }
    public List<ImportNote> Notes { get; } = [];

    public void Skip(ImportPost post, string reason)
    {
        Skipped++;
        Notes.Add(new(ImportNote.Skipped, post.Article.Headline, reason));
    }

    public ImportCounts AddTo(ImportCounts counts) =>
        counts with
        {
            Added = counts.Added + Added,
            Updated = counts.Updated + Updated,
            Skipped = counts.Skipped + Skipped,
        };
}
