using Broadsheet.Contracts;
using Broadsheet.Rendering.ReadModel;

namespace Broadsheet.Rendering.Comments;

/// <summary>Finds articles also by the ids of the copies that were merged into them.</summary>
internal static class MergedCopies
{
    /// <summary>The known articles without their bodies, withdrawn or not, by the ids that were asked for.</summary>
    public static async Task<Dictionary<string, Article>> FindWithCopiesAsync(
        this IReadModel model,
        IReadOnlyList<string> ids,
        CancellationToken cancellation
    )
    {
        var found = (await model.FindAsync(ids, cancellation)).ToDictionary(article => article.Id);
        foreach (var id in ids.Where(id => !found.ContainsKey(id)))
            if (await model.ListArticlesAsync(ListNames.MergedCopy(id), 0, 1, false, cancellation) is [var original])
                found[id] = original;
        return found;
    }
}
