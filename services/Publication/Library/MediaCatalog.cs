using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Publication.Library;

/// <summary>The catalogue of the media library: what each file shows and who made it. Storage has the files.</summary>
internal sealed class MediaCatalog(DocumentCollection<MediaEntry> entries, TimeProvider time)
{
    // A logo may come with articles of every section.
    private const int MostSections = 50;

    public Task<MediaEntry?> FindAsync(string id, CancellationToken cancellation) =>
        entries.FindAsync(id, cancellation);

    public Task<Dictionary<string, MediaEntry>> FindAllAsync(IEnumerable<string> ids, CancellationToken cancellation) =>
        entries.FindAllAsync(ids, cancellation);

    /// <summary>
    /// Adds an entry if it is missing, and returns the stored one. A stored entry that nobody has edited takes the
    /// words that it lacks. Texts are cleaned and cut.
    /// </summary>
    public async Task<MediaEntry> AddAsync(MediaEntry entry, CancellationToken cancellation)
    {
        var added = entry.Added == default || entry.Added > time.Now() ? time.Now() : entry.Added;
        var created = (entry.WithoutWords().FillFrom(entry.GetWords()) with { Added = added }).Index();
        return (
            await entries.UpsertAsync(entry.Id, stored => stored is null ? created : Merge(stored, entry), cancellation)
        )!;
    }

    /// <summary>Whether the catalogue has all that adding an entry would give it.</summary>
    public async Task<bool> CoversAsync(MediaEntry entry, CancellationToken cancellation) =>
        await FindAsync(entry.Id, cancellation) is { } known && ReferenceEquals(Merge(known, entry), known);

    /// <summary>Changes an entry. Status 404: there is none. Status 412: it has another version, unless 0.</summary>
    public async Task<Result<MediaEntry>> EditAsync(
        string id,
        int version,
        Func<MediaEntry, MediaEntry> change,
        CancellationToken cancellation
    )
    {
        var isOutdated = false;
        var stored = await entries.ChangeAsync(
            id,
            known =>
            {
                isOutdated = version != 0 && version != known.Version;
                if (isOutdated)
                    return known;

                var edited = change(known) with { Version = known.Version + 1, IsEdited = true };
                return edited.Index();
            },
            cancellation
        );
        return stored is null ? DescribeMissing(id)
            : isOutdated
                ? new Problem("Somebody else has changed this file. Read it again, then repeat the change.", 412)
            : stored;
    }

    /// <summary>Removes an entry, also from the next backup.</summary>
    public async Task RemoveAsync(string id, CancellationToken cancellation)
    {
        await entries.RemoveAsync(id, cancellation);
        await entries.Journal!.NoteRemovalAsync(MediaEntry.Schema.Name, cancellation);
    }

    /// <summary>Deletes the words that came with some articles, also from the next backup.</summary>
    public async Task EraseWordsAsync(IReadOnlyList<string> articleIds, CancellationToken cancellation)
    {
        List<MediaEntry> found = [.. await entries.ListAsync(new(MediaEntry.ByArticleId.In(articleIds)), cancellation)];
        foreach (var id in articleIds)
            found.AddRange(await entries.ListAsync(new(MediaEntry.ByMention.Has(id)), cancellation));
        if (found.Count == 0)
            return;
        // Noted on both sides, because a repetition after a crash would find no entry.
        await entries.Journal!.NoteRemovalAsync(MediaEntry.Schema.Name, cancellation);
        foreach (var entry in found.DistinctBy(entry => entry.Id))
            await entries.RedactAsync(entry.Id, Erase, cancellation);
        await entries.Journal.NoteRemovalAsync(MediaEntry.Schema.Name, cancellation);

        MediaEntry Erase(MediaEntry known)
        {
            var rest = known with { Mentions = [.. known.Mentions.ExceptBy(articleIds, one => one.ArticleId)] };
            return articleIds.Contains(known.ArticleId)
                ? (rest.WithoutWords() with { ArticleId = null, Version = known.Version + 1 }).Index()
                : rest.Index();
        }
    }

    public static Problem DescribeMissing(string id) =>
        new($"The media library has no file {id}. GET /api/media lists its files.", StatusCodes.Status404NotFound);

    // The fields are filled from one article at most, so that its erasure finds them.
    private static MediaEntry Merge(MediaEntry known, MediaEntry offered)
    {
        var next = known;
        var isFromOtherArticle =
            offered.ArticleId is not null
            && offered.ArticleId != known.ArticleId
            && (known.ArticleId ?? known.Caption ?? known.Credit ?? known.Alt) is not null;
        if (
            !known.IsEdited
            && !isFromOtherArticle
            && known.FillFrom(offered.GetWords()) is var filled
            && filled != known
        )
            next = filled with { ArticleId = known.ArticleId ?? offered.ArticleId, Version = known.Version + 1 };
        // They are part of the file, so neither an edit nor another article's words displace them.
        if (next.Instructions is null && offered.Instructions is not null)
            next = next with { Instructions = offered.Instructions };
        // An earlier release may have written the entry, without these facts.
        if (known.Omissions is null && offered.Omissions is not null)
            next = next with { Omissions = offered.Omissions };
        if (known.IsAnimated is null && offered.IsAnimated is true)
            next = next with { IsAnimated = true };
        if (known.Sections is { } sections)
            if (offered.Sections is null)
                next = next with { Sections = null };
            else if (sections.Count < MostSections && offered.Sections.Except(sections).Any())
                next = next with { Sections = [.. sections.Union(offered.Sections)] };
        if (offered.Mentions is [var mention] && !known.Mentions.Contains(mention))
        {
            var others = known.Mentions.Where(one => one.ArticleId != mention.ArticleId).ToList();
            if (others.Count < MediaEntry.MaxMentions)
                next = next with { Mentions = [.. others, mention] };
        }
        return ReferenceEquals(next, known) ? known : next.Index();
    }
}
