using Broadsheet.Audience.Account;
using Broadsheet.Audience.Members;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Site.Comments;

namespace Broadsheet.Audience.Comments;

/// <summary>Decides whether the reader of a request may read or write in an article's thread.</summary>
internal sealed class ThreadAccess(
    Visitor visitor,
    DeskReach articles,
    ThreadStore threads,
    CommenterStore commenters,
    MemberStore members
)
{
    /// <summary>The article, if the reader gets its comments; otherwise null.</summary>
    public async Task<CommentedArticle?> FindReadableAsync(string? articleId)
    {
        var article = await articles.FindAsync(articleId ?? "", sections: null).OrNullIfMissingAsync();
        if (article is null || !threads.IsOffered(article) || !MayRead(article))
            return null;
        return (await threads.FindAsync(article.Id)).Mode == ThreadMode.Hidden ? null : article;
    }

    /// <summary>The article, or the reason why the reader cannot write. A guest may, once signed in.</summary>
    public async Task<(CommentedArticle? Article, FormRefusal? Refusal)> FindWritableAsync(string? articleId)
    {
        var found = await articles.FindAsync(articleId ?? "", sections: null).CatchOutageAsync();
        if (found.Problem?.Status == StatusCodes.Status503ServiceUnavailable)
            return (null, new(CommentNotice.TryLater));
        return await FindObstacleAsync(found.Value) is { } notice ? (null, new(notice)) : (found.Value, null);
    }

    public bool MayRead(CommentedArticle article) =>
        article.RestrictedTo is null || AccessLevels.Admit(article.RestrictedTo, members.ListLevels(visitor.Member));

    private async Task<CommentNotice?> FindObstacleAsync(CommentedArticle? article)
    {
        if (article is not { IsPublic: true })
            return CommentNotice.Gone;
        var thread = await threads.DescribeAsync(article);
        if (thread is not { IsOffered: true, Mode: ThreadMode.Open or ThreadMode.PreModerated })
            return CommentNotice.Closed;
        if (visitor.Member is not { } member)
            return null;
        if (await commenters.FindBanAsync(member.Id, visitor.Reader!.Email!) is not null)
            return CommentNotice.Banned;

        var mayWrite = AccessLevels.Admit(threads.Settings.Writers, members.ListLevels(member));
        return mayWrite && MayRead(article) ? null : CommentNotice.NotAllowed;
    }
}
