using System.Globalization;
using Broadsheet.Audience.Members;
using Broadsheet.Site.Comments;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Comments;

/// <summary>Finds comments for editors. Searches are rare, so they read the comments and need no index.</summary>
internal sealed class CommentSearch(
    DocumentCollection<Comment> comments,
    MemberStore members,
    DeskReach reach,
    TimeProvider time
)
{
    private const int BatchSize = 1_000;
    private const CompareOptions Lenient = CompareOptions.IgnoreCase | CompareOptions.IgnoreNonSpace;

    // A search of a large archive goes on with its next page.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    /// <summary>The comments of an address: those of its member, and the imported ones.</summary>
    public async Task<IReadOnlyList<Comment>> ListByAddressAsync(DocumentQuery<Comment> newest, string addressHash)
    {
        List<Comment> found = [.. await comments.ListAsync(newest.And(Comment.ByAddressHash.Is(addressHash)), default)];
        if (await members.FindByReaderAsync(addressHash) is { } member)
            found.AddRange(await comments.ListAsync(newest.And(Comment.ByMemberId.Is(member.Id)), default));
        return [.. found.OrderByDescending(comment => comment.Order, StringComparer.Ordinal).Take(DeskReach.BatchSize)];
    }

    /// <summary>A page of the comments whose name or text has all the words.</summary>
    public async Task<DeskPage<Comment>> FindAsync(
        Func<string?, DocumentQuery<Comment>> selectAfter,
        string words,
        string? after,
        string? sections,
        int limit
    )
    {
        var started = time.GetTimestamp();
        var wanted = CommentText.Fold(words).Split(' ');
        var items = new List<(Comment, CommentedArticle?)>();
        while (time.GetElapsedTime(started) < Patience)
        {
            var batch = await comments.ListAsync(selectAfter(after) with { Limit = BatchSize }, default);
            var matches = batch.Where(comment => wanted.All(word => Has(comment, word))).ToList();
            var articles = await reach.FindAllAsync(matches.Select(comment => comment.ArticleId).Distinct());
            foreach (var match in matches)
            {
                var article = articles.GetValueOrDefault(match.ArticleId);
                if (reach.Includes(sections, article))
                    items.Add((match, article));
                if (items.Count == limit)
                    return new DeskPage<Comment>(items, match.Order);
            }
            if (batch.Count < BatchSize)
                return new DeskPage<Comment>(items, null);
            after = batch[^1].Order;
        }
        return new DeskPage<Comment>(items, after);
    }

    private static bool Has(Comment comment, string word)
    {
        string[] texts = [comment.Name, comment.Text, .. comment.EarlierTexts ?? []];
        return texts
            .Select(CommentText.Fold)
            .Any(text => CultureInfo.InvariantCulture.CompareInfo.IndexOf(text, word, Lenient) >= 0);
    }
}
