using Broadsheet.Contracts;
using Broadsheet.Storage.Articles;

namespace Broadsheet.Storage.Copies;

/// <summary>Dates a source's order that has no time of change, see <see cref="CopyOrigin.IsOpenOrder"/>.</summary>
internal static class OpenOrders
{
    /// <summary>The order with a time at which it acts on the source's last copy; any other copy as it is.</summary>
    public static ArticleReceived AssignTime(ArticleReceived received, StoredArticle current)
    {
        if (received is not { Origin: { IsOpenOrder: true } origin, Article: var order })
            return received;
        var last = current.Others.FirstOrDefault(other => other.Article.Id == order.Id)?.Newest ?? current.Newest;
        return received with
        {
            Article = origin.IsUndated || order.Updated < last.Updated ? order with { Updated = last.Updated } : order,
            Origin = origin with { IsUndated = false },
        };
    }
}
