using Broadsheet.Site;

namespace Broadsheet.Storage.Articles;

/// <summary>Tells a source's stories from the desk's, and remembers the embargo that a source has set.</summary>
internal static class WireStories
{
    /// <summary>The article with what a source's copy says about its release.</summary>
    public static StoredArticle Record(StoredArticle next, ArticleCommand? command, DateTimeOffset now)
    {
        if (command is not ArticleCommand.Receive(var copy) || copy.Article.Id != next.ShownId)
            return next;
        var isReleased = copy.Origin?.IsReleased == true;
        if (isReleased)
            next = next with { IsReleased = true };
        // An agency's key need not name a source, so the embargo of whatever was reviewed counts.
        else if (copy.Origin?.IsDesk == true)
            return next;
        var embargo = isReleased ? copy.Origin!.SourceEmbargo : copy.Article.Embargo;
        return next with { SourceEmbargo = embargo > now ? embargo : null };
    }

    /// <summary>Whether the desk has written, edited or released the article.</summary>
    public static bool IsDeskStory(StoredArticle stored, SiteOptions site)
    {
        if (stored.IsKeptByDesk)
            return true;
        return !stored.IsFromSource && (stored.IsReleased == true || site.IsOwnName(stored.Article.Source.Name));
    }

    /// <summary>The end of the source's embargo; null if it has none, or if that has passed.</summary>
    public static DateTimeOffset? FindEmbargo(StoredArticle stored, SiteOptions site, DateTimeOffset now)
    {
        var copy = stored.CopyOf(stored.ShownId);
        if (stored is { IsFromSource: false, IsReleased: not true } && site.IsOwnName(copy.Source.Name))
            return null;
        // Earlier releases recorded none, but the copy of a feed or document has it.
        var embargo = stored.SourceEmbargo ?? (stored.IsFromSource ? copy.Embargo : null);
        return embargo > now ? embargo : null;
    }
}
