using Broadsheet.Contracts;
using Broadsheet.Storage.Copies;
using static Broadsheet.Storage.Articles.ArticleCommand;

namespace Broadsheet.Storage.Articles;

/// <summary>Gives both sides of a decision today's names or links, so that former ones are no difference.</summary>
internal static class ArticleRewrite
{
    /// <summary>Rewrites the article that a command brings.</summary>
    public static ArticleCommand Apply(ArticleCommand command, Func<Article, Article> rewrite) =>
        command switch
        {
            Receive(var copy) receive => receive with
            {
                Copy = copy with
                {
                    Article = rewrite(copy.Article),
                    Origin = copy.Origin?.Edit is { } edit
                        ? copy.Origin with
                        {
                            Edit = edit with { Original = rewrite(edit.Original) },
                        }
                        : copy.Origin,
                },
            },
            SplitOff split => split with { Copy = Apply(split.Copy, rewrite) },
            Edit(var change, _) edit => edit with { Change = change with { Article = rewrite(change.Article) } },
            _ => command,
        };

    /// <summary>Rewrites an article, the copies of its sources and its plans.</summary>
    public static StoredArticle Apply(StoredArticle stored, Func<Article, Article> rewrite) =>
        stored with
        {
            Article = rewrite(stored.Article),
            Others = [.. stored.Others.Select(copy => Apply(copy, rewrite))],
            Plans = [.. stored.Plans.Select(plan => plan with { From = rewrite(plan.From), To = rewrite(plan.To) })],
        };

    private static SourceCopy Apply(SourceCopy copy, Func<Article, Article> rewrite) =>
        copy with
        {
            Article = rewrite(copy.Article),
            Basis = copy.Basis is null ? null : rewrite(copy.Basis),
        };
}
