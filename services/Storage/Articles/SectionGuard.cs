using Broadsheet.Contracts;
using Broadsheet.Site.Terms;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// Holds a command to the sections of its sender's key. It judges the outcome, so it covers every way to move an
/// article: an edit, a copy, a plan or a proposal.
/// </summary>
internal static class SectionGuard
{
    /// <summary>The decision, or status 403 if it reaches beyond the sections.</summary>
    public static Result<StoredArticle> Check(
        StoredArticle? current,
        ArticleCommand command,
        Result<StoredArticle> decision
    )
    {
        var copy = (command as ArticleCommand.Receive)?.Copy;
        if ((command.Sections ?? copy?.Origin?.Sections) is not { } sections)
            return decision;
        // A withdrawal need not repeat the section of its article.
        var sent = copy?.Article.Status == ArticleStatus.Published ? copy.Article : null;
        var next = decision.Value ?? current;
        // A new article follows its section, also if editors have merged that into one beyond the limit.
        if (current is null && sent is not null && SectionLimit.Includes(sections, sent))
            return decision;
        Article?[] touched = [current?.Article, sent, next?.Article];
        return
            touched.OfType<Article>().All(article => SectionLimit.Includes(sections, article))
            && ListPlansOutside(current, sections).SequenceEqual(ListPlansOutside(next, sections))
            ? decision
            : SectionLimit.DescribeRefusal(sections);
    }

    // The plan that moves the article out of the sections, and all that follow it.
    private static IEnumerable<PlannedChange> ListPlansOutside(StoredArticle? stored, string sections) =>
        (stored?.Plans ?? [])
            .Where(plan => plan.Problem is null)
            .SkipWhile(plan => !plan.GetFields().Contains("section") || SectionLimit.Includes(sections, plan.To));
}
