using Broadsheet.Contracts;

namespace Broadsheet.Ingestion.Imports;

/// <summary>The outcome of one batch.</summary>
internal sealed class ImportTally
{
    private readonly List<ImportPost> held = [];

    public int Added { get; set; }
    public int Updated { get; set; }
    public int Skipped { get; set; }
    public List<ImportNote> Notes { get; } = [];

    public void Skip(ImportPost post, Finding reason)
    {
        Skipped++;
        Notes.Add(new(ImportNote.Skipped, post.Article.Headline, reason));
    }

    /// <summary>Reports an article that was changed here while some of its media were missing.</summary>
    public void SkipWithoutMedia(ImportPost post)
    {
        var text = new Finding(
            "import.unplacedMedia",
            "Its missing files have arrived, but it was edited here. Add them from the media library."
        );
        Skipped++;
        Notes.Add(new(ImportNote.Missing, post.Article.Headline, text));
    }

    /// <summary>Reports a known draft or page of which the site now has more media files.</summary>
    public void NoteLateMedia(ImportPost post)
    {
        var text = new Finding(
            "import.lateMedia",
            "Media that it lacked have arrived. They are added only if it is unchanged since its import. "
                + "Check it, and add any missing ones from the media library."
        );
        Notes.Add(new(ImportNote.Changed, post.Article.Headline, text));
    }

    /// <summary>Sends a post to review that the dry run has counted as published or scheduled.</summary>
    public ImportPost Hold(ImportPost post, Finding reason)
    {
        held.Add(post);
        Notes.Add(new(ImportNote.Review, post.Article.Headline, reason));
        return post with { Target = ImportTarget.Review, Reason = reason.ToString() };
    }

    public ImportCounts AddTo(ImportCounts counts) =>
        counts with
        {
            Published = counts.Published - held.Count(post => post.IsPublic()),
            Scheduled = counts.Scheduled - held.Count(post => !post.IsPublic()),
            Review = counts.Review + held.Count,
            Added = counts.Added + Added,
            Updated = counts.Updated + Updated,
            Skipped = counts.Skipped + Skipped,
        };
}
