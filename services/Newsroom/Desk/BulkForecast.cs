using Broadsheet.Newsroom.Drafts;
using Broadsheet.Newsroom.Drafts.Publishing;
using Broadsheet.Newsroom.History;
using Broadsheet.Newsroom.Layout;

namespace Broadsheet.Newsroom.Desk;

/// <summary>Says for a row when publishing in bulk would bring it out, or why it would not.</summary>
internal sealed class BulkForecast(PublishGuard guard, ReleaseCheck releases, UiText text)
{
    public async Task<BulkOutcome> DescribeAsync(Draft draft)
    {
        var row = DeskRow.FromDraft(draft);
        var approved = await guard.ApproveAsync(draft, new());
        return new(row, approved.Ok, approved.Problem?.Detail ?? ReleaseCheck.Describe(approved.Value!.Release, text));
    }

    public async Task<BulkOutcome> DescribeAsync(ArticleOverview current)
    {
        var row = DeskRow.FromArticle(current);
        var action = ArticleAction.Publish(current.State);
        if (await releases.FindObstacleAsync(current, action) is { } obstacle)
            return new(row, false, obstacle.Detail);
        return new(row, true, ReleaseCheck.Describe((await releases.DecideAsync(current, action))!, text));
    }
}
