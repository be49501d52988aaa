using Broadsheet.Audience.Members;
using Broadsheet.Site.Newsletters;

namespace Broadsheet.Audience.Account;

/// <summary>The page on which a member makes a gift link.</summary>
internal sealed class GiftForms(Visitor visitor, GiftLinks gifts)
{
    public Task<IResult> ShowAsync(AccountNotice? notice = null) =>
        visitor.Visit.Article is { } id
            ? visitor.ShowAsync(
                visitor.CreateView(AccountStep.Gift, notice) with
                {
                    Gifts = gifts.ListOpen(visitor.Member).FindAll(gift => gift.ArticleId == id),
                }
            )
            : visitor.ShowMissingAsync();

    public async Task<IResult> GiveAsync()
    {
        if (visitor.Visit.Article is not { } id)
            return await visitor.ShowMissingAsync();
        var story = await visitor.FindStoryAsync();
        if (story.Problem is { } problem)
            return await (
                problem.Status == StatusCodes.Status404NotFound
                    ? visitor.ShowMissingAsync()
                    : ShowAsync(AccountNotice.TryLater)
            );
        if (!visitor.MayRead(story.Value!))
            return await visitor.ShowAsync(AccountStep.Join, AccountNotice.NotIncluded);
        return await gifts.GiveAsync(visitor.Member!.Id, id)
            ? visitor.Redirect(AccountPaths.Gift)
            : await ShowAsync(AccountNotice.GiftLimit);
    }

    public async Task<IResult> RevokeAsync(string articleId)
    {
        await gifts.RevokeAsync(visitor.Member!.Id, articleId);
        return visitor.Redirect(AccountPaths.Me);
    }
}
