using Broadsheet.Clients.Storage;
using Broadsheet.Hosting;
using Broadsheet.Site.Terms;

namespace Broadsheet.Publication.Library;

/// <summary>
/// The present sections of the articles that some entries came with. An entry has only the section that an article had
/// on arrival, which a move or a rename outdates, so a section limit cannot rely on it.
/// </summary>
internal sealed class ArticleSections
{
    private readonly Dictionary<string, string> pathsById = [];

    /// <summary>Asks Storage, unless the caller has no limit.</summary>
    public static async Task<ArticleSections> FindAsync(
        StorageClient storage,
        IEnumerable<MediaEntry> entries,
        string? limit,
        CancellationToken cancellation
    )
    {
        var found = new ArticleSections();
        if (limit is null)
            return found;

        var ids = entries.SelectMany(ListMentions).Select(mention => mention.ArticleId).Distinct();
        foreach (var batch in ids.Chunk(ArticleFilter.MaxIds))
        {
            var page = await storage.ListAsync(batch, cancellation).RequireAsync();
            foreach (var article in page.Articles)
                found.pathsById[article.Id] = SectionLimit.ToPath(article.Section);
        }
        return found;
    }

    /// <summary>The entry with these sections. An article that is only in review keeps its own.</summary>
    public MediaEntry ApplyTo(MediaEntry entry)
    {
        if (pathsById.Count == 0)
            return entry;

        var mentions = ListMentions(entry)
            .Select(one => one with { Section = pathsById.GetValueOrDefault(one.ArticleId) ?? one.Section })
            .ToList();
        if (entry.Sections is null)
            return entry with { Mentions = mentions };

        var paths = mentions.Select(mention => mention.Section).OfType<string>().ToList();
        // Otherwise only the entry knows the sections of the remaining articles.
        var isComplete = paths.Count == mentions.Count && entry.Mentions.Count is > 0 and < MediaEntry.MaxMentions;
        return entry with { Mentions = mentions, Sections = [.. paths.Union(isComplete ? [] : entry.Sections)] };
    }

    // The article whose words an entry has may have come after the last mention.
    private static IEnumerable<MediaEntry.Mention> ListMentions(MediaEntry entry) =>
        entry.ArticleId is null || entry.Mentions.Any(mention => mention.ArticleId == entry.ArticleId)
            ? entry.Mentions
            : entry.Mentions.Append(new(entry.ArticleId, ""));
}
