using System.Security.Cryptography;
using System.Text;
using Broadsheet.Contracts;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// Recognises the tables of an article in its next version, so that a front keeps showing the one that was chosen.
/// Senders need not carry ids, because many write the whole text anew each time.
/// </summary>
internal static class TableIdentities
{
    // The share of cells that two versions of a table without a common caption have at least.
    private const double MinSimilarity = 0.5;

    private const int MaxRemoved = 50;

    /// <summary>The next version with the ids of its tables. No id goes to another table.</summary>
    public static StoredArticle Assign(StoredArticle? current, StoredArticle next)
    {
        if (current is null || current.Article.Body == next.Article.Body)
            return next with { Article = next.Article with { TableIds = current?.Article.TableIds } };
        var before = ArticleTable.List(current.Article.Body, current.Article.TableIds);
        var after = ArticleTable.List(next.Article.Body, null);
        var lastId = before.Select(table => table.Id).Append(current.LastTableId ?? 0).Max();
        var kept = Match(before, after);
        var removed = new Dictionary<string, int>(current.RemovedTables ?? []);
        var ids = new List<int>();
        foreach (var table in after)
            ids.Add(kept.TryGetValue(table.Id, out var id) || removed.Remove(Hash(table), out id) ? id : ++lastId);
        foreach (var table in before.ExceptBy(ids, table => table.Id))
            removed[Hash(table)] = table.Id;
        return next with
        {
            Article = next.Article with { TableIds = ids.SequenceEqual(after.Select(table => table.Id)) ? null : ids },
            LastTableId = lastId == 0 ? null : lastId,
            RemovedTables =
                removed.Count == 0 ? null : removed.OrderBy(one => one.Value).TakeLast(MaxRemoved).ToDictionary(),
        };
    }

    private static string Hash(ArticleTable table)
    {
        var content = Content.Read(table);
        var name = content.Caption ?? string.Join('\n', content.Labels.Count > 0 ? content.Labels : content.Cells);
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(name)), 0, 8);
    }

    // The earlier ids by the new tables' numbers. The most similar pair is matched first.
    private static Dictionary<int, int> Match(List<ArticleTable> before, List<ArticleTable> after)
    {
        var earlier = before.ConvertAll(Content.Read);
        var pairs =
            from table in after.Select(Content.Read)
            from old in earlier
            let hasSameCaption = table.Caption is not null && table.Caption == old.Caption
            let cells = Compare(table.Cells, old.Cells)
            let labels = Compare(table.Labels, old.Labels)
            where hasSameCaption || Math.Max(cells, labels) >= MinSimilarity
            orderby hasSameCaption descending, cells descending, labels descending
            select (Number: table.Id, old.Id);
        var kept = new Dictionary<int, int>();
        var taken = new HashSet<int>();
        foreach (var (number, id) in pairs)
            if (!kept.ContainsKey(number) && taken.Add(id))
                kept[number] = id;
        return kept;
    }

    private static double Compare(HashSet<string> one, HashSet<string> other)
    {
        var shared = one.Count(other.Contains);
        return shared == 0 ? 0 : 2.0 * shared / (one.Count + other.Count);
    }

    // Labels are the cells without figures, which stay while results come in.
    private sealed record Content(int Id, string? Caption, HashSet<string> Cells, HashSet<string> Labels)
    {
        public static Content Read(ArticleTable table)
        {
            var cells = table.ListCells().ToHashSet();
            return new(table.Id, table.FindCaption(), cells, [.. cells.Where(cell => !cell.Any(char.IsDigit))]);
        }
    }
}
