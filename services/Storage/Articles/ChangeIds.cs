namespace Broadsheet.Storage.Articles;

/// <summary>
/// Stores the sender's name for a change in the same write as the change. A sender whose response was lost can then
/// tell its own change from somebody else's.
/// </summary>
internal static class ChangeIds
{
    private const int MaxIds = 20;

    public static StoredArticle Record(StoredArticle? current, StoredArticle next, ArticleCommand? command)
    {
        var id = command switch
        {
            ArticleCommand.Edit(var edit, _) => edit.ChangeId,
            ArticleCommand.Receive(var copy) => copy.Origin?.ChangeId,
            _ => null,
        };
        var earlier = current?.ChangeIds ?? [];
        return id is null ? next : next with { ChangeIds = [.. earlier.Union([id]).TakeLast(MaxIds)] };
    }
}
