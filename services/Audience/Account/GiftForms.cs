using Broadsheet.Audience.Members;
using Broadsheet.Site.Newsletters;

namespace Broadsheet.Audience.Account;

/// <summary>The page on which a member makes a gift link.</summary>
internal sealed class GiftForms(Visitor visitor, GiftLinks gifts)
{
    public async Task<IResult> ShowAsync(AccountNotice? notice = null)
    {
        if (visitor.Visit.Article is not { } id)
            return await visitor.ShowMissingAsync();
        var open = gifts.ListOpen(visitor.Member).FindAll(gift => gift.ArticleId == id);
        // Nobody is offered a button that would be refused.
        if (
            open is []
            && notice is null
            && (await visitor.FindStoryAsync()).Value is { } story
            && !visitor.MayRead(story)
        )
            return await visitor.ShowAsync(AccountStep.Join, AccountNotice.NotIncluded);
        return await visitor.ShowAsync(visitor.CreateView(AccountStep.Gift, notice) with { Gifts = open });
    }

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
