using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Site.Terms;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// Gives articles today's names of their section, topics and authors. Every rule decides on renamed articles, so a
/// source that still sends a former name has changed nothing.
/// </summary>
internal static class ArticleRefiling
{
    /// <summary>
    /// The article with today's names as a new version with the same dates; the same object if it has them. An article
    /// that is off the site keeps its version, because a new one would repeat its withdrawal.
    /// </summary>
    public static StoredArticle Apply(StoredArticle current, SiteOptions site, DateTimeOffset now)
    {
        var renamed = ArticleRewrite.Apply(current, site.GetTaxonomy().Refile);
        if (current.Article.IsErased() || ReferenceEquals(renamed.Article, current.Article))
            return current;
        if (current.Article.Status != ArticleStatus.Published)
            return renamed with
            {
                Article = ArticleVersioning.UpdateAddress(renamed.Article, current.Article, site),
                Revision = current.Revision + 1,
            };

        var wanted = renamed.Change(renamed.Article, null, "A section, topic or author was renamed or merged");
        var next = ArticleVersioning.Complete(current, wanted, site, now);
        var isQuiet = current.Announced || current.RefiledVersion == current.Article.Version;
        return next with
        {
            Article = next.Article.KeepAsImported(current.Article),
            // An edit that somebody has open still fits, because it is renamed too.
            ContentVersion = current.ContentVersion ?? current.Article.Version,
            RefiledVersion =
                isQuiet && current.IsPublic && next.IsPublic ? next.Article.Version : current.RefiledVersion,
        };
    }
}
