using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Storage.Copies;
using static Broadsheet.Storage.Articles.ArticleCommand;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// Gives articles today's names of their section, topics and authors. Every rule decides on renamed articles, so a
/// source that still sends a former name has changed nothing.
/// </summary>
internal static class ArticleRefiling
{
    /// <summary>
    /// The article with today's names as a new version with the same dates; the same object if it has them. An article
    /// that is off the site gets them with its next change, because a new version would repeat its withdrawal.
    /// </summary>
    public static StoredArticle Apply(StoredArticle current, SiteOptions site, DateTimeOffset now)
    {
        var renamed = Rename(current, site.GetTaxonomy());
        if (current.Article.Status != ArticleStatus.Published || ReferenceEquals(renamed.Article, current.Article))
            return current;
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

    /// <summary>The command with today's names in the article that it brings.</summary>
    public static ArticleCommand Rename(ArticleCommand command, Taxonomy taxonomy) =>
        command switch
        {
            Receive(var copy) receive => receive with
            {
                Copy = copy with
                {
                    Article = taxonomy.Refile(copy.Article),
                    Origin = copy.Origin?.Edit is { } edit
                        ? copy.Origin with
                        {
                            Edit = edit with { Original = taxonomy.Refile(edit.Original) },
                        }
                        : copy.Origin,
                },
            },
            SplitOff split => split with { Copy = Rename(split.Copy, taxonomy) },
            Edit(var change, _) edit => edit with
            {
                Change = change with { Article = taxonomy.Refile(change.Article) },
            },
            _ => command,
        };

    /// <summary>The article, the copies of its sources and its plans with today's names.</summary>
    public static StoredArticle Rename(StoredArticle stored, Taxonomy taxonomy) =>
        stored with
        {
            Article = taxonomy.Refile(stored.Article),
            Others = [.. stored.Others.Select(copy => Rename(copy, taxonomy))],
            Plans =
            [
                .. stored.Plans.Select(plan =>
                    plan with
                    {
                        From = taxonomy.Refile(plan.From),
                        To = taxonomy.Refile(plan.To),
                    }
                ),
            ],
        };

    private static SourceCopy Rename(SourceCopy copy, Taxonomy taxonomy) =>
        copy with
        {
            Article = taxonomy.Refile(copy.Article),
            Basis = copy.Basis is null ? null : taxonomy.Refile(copy.Basis),
        };
}
