using System.Globalization;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Drafts;
using Broadsheet.Newsroom.Drafts.Publishing;
using Broadsheet.Newsroom.History;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Site.Terms;

namespace Broadsheet.Newsroom.Desk;

/// <summary>Applies a bulk action row by row. A row that fails does not stop the others.</summary>
internal sealed class BulkRunner(
    DraftStore drafts,
    DraftWorkflow workflow,
    DraftNotifier notices,
    DraftPublisher publisher,
    SiteChecklist checklist,
    StoredArticles articles,
    BulkForecast forecast,
    Actor actor,
    UiText text,
    TimeProvider time
)
{
    // The gateway waits 30 s. The person must get the report, also of a slow run.
    private static readonly TimeSpan Budget = TimeSpan.FromSeconds(15);

    /// <summary>Runs an order. A trial changes nothing, and tells which rows the action fits.</summary>
    public async Task<IReadOnlyList<BulkOutcome>> RunAsync(
        BulkOrder order,
        bool isTrial,
        CancellationToken cancellation
    )
    {
        var (start, outcomes) = (time.GetTimestamp(), new List<BulkOutcome>());
        foreach (var key in order.Keys)
        {
            if (time.GetElapsedTime(start) > Budget)
            {
                outcomes.Add(new(null, false, text["bulk.outOfTime"]));
                continue;
            }
            outcomes.Add(await RunRowAsync(key, order, isTrial, cancellation));
        }
        return outcomes;
    }

    private async Task<BulkOutcome> RunRowAsync(
        string key,
        BulkOrder order,
        bool isTrial,
        CancellationToken cancellation
    )
    {
        var found = await FindAsync(key, order, cancellation).CatchOutageAsync();
        if (found.Value is not { } target)
            return new(null, false, found.Problem!.Detail);
        if (order.Action.FindObstacle(target.Row, actor) is { } obstacle)
            return new(target.Row, false, text[obstacle]);
        try
        {
            if (!isTrial)
                return await target.Apply();
            return order.Action.Name == "publish" ? await target.Forecast() : new(target.Row, true);
        }
        catch (OutageException outage)
        {
            return new(target.Row, false, text.Translate(outage.Problem).Detail);
        }
    }

    private async Task<Result<Target>> FindAsync(string key, BulkOrder order, CancellationToken cancellation) =>
        key.Split(':') switch
        {
            ["draft", var id, var seen] when int.TryParse(seen, CultureInfo.InvariantCulture, out var version) => (
                await drafts.FindAsync(id, cancellation)
            ).Then<Target>(draft => new Target(
                DeskRow.FromDraft(draft),
                () => ApplyToDraftAsync(draft, version, order, cancellation),
                () => forecast.DescribeAsync(draft)
            )),
            ["article", var id, var seen] => (await articles.FindAsync(id)).Then<Target>(current => new Target(
                DeskRow.FromArticle(current),
                () => ApplyToArticleAsync(current, seen, order),
                () => forecast.DescribeAsync(current)
            )),
            _ => new Problem(text["error.notFound"]),
        };

    private async Task<BulkOutcome> ApplyToArticleAsync(ArticleOverview current, string seen, BulkOrder order)
    {
        var action = (order.Action.Name, current.State) switch
        {
            ("publish", _) => ArticleAction.Publish(current.State),
            ("unpublish", ArticleStates.Embargoed) => ArticleAction.Unschedule,
            ("unpublish", _) => ArticleAction.Unpublish(null),
            ("topic", _) => ArticleAction.AddTopic(current.Article, order.Topic!),
            _ => ArticleAction.ChangeSection(order.Section!),
        };
        var done = await articles.ApplyAsync(current, seen, action);
        return new(DeskRow.FromArticle(current), done.Ok, done.Ok ? done.Value.Notice : done.Problem.Detail);
    }

    private async Task<BulkOutcome> ApplyToDraftAsync(
        Draft draft,
        int seen,
        BulkOrder order,
        CancellationToken cancellation
    )
    {
        var row = DeskRow.FromDraft(draft);
        if (order.Action.Name == "publish" && await checklist.FindNewSectionAsync(draft) is { } section)
            return new(row, false, text["bulk.newSection", section]);
        if (order.Action.Name == "publish")
            return ToOutcome(row, await publisher.PublishAsync(draft.Id, new() { Version = seen }, cancellation));
        var changed = await (
            order.Action.Name switch
            {
                "assign" => workflow.AssignAsync(draft.Id, order.Assignee, cancellation),
                "bin" => workflow.MoveAsync(draft.Id, DraftState.Binned, cancellation),
                "restore" => workflow.MoveAsync(draft.Id, DraftState.Draft, cancellation),
                "delete" => workflow.DeleteAsync(draft.Id, cancellation),
                "topic" => AddTopicAsync(draft, order.Topic!, cancellation),
                _ => ChangeSectionAsync(draft, order.Section!, cancellation),
            }
        );
        if (changed.Ok && order.Action.Name == "assign")
            await notices.QueueAsync(draft, changed.Value);
        return new(row, changed.Ok, changed.Problem?.Detail);
    }

    private Task<Result<Draft>> ChangeSectionAsync(Draft draft, string section, CancellationToken cancellation)
    {
        var article = DraftArticle.Parse(draft.Article);
        article["section"] = section;
        return workflow.ReplaceAsync(draft.Id, article, draft.Version, cancellation);
    }

    private Task<Result<Draft>> AddTopicAsync(Draft draft, string topic, CancellationToken cancellation)
    {
        var article = DraftArticle.Parse(draft.Article);
        var given = article["topics"] is JsonArray list ? list.ToArray() : [article["topics"]];
        var topics = given.Select(DraftArticle.GetText).OfType<string>().UnionBy([topic], NameKey.Create);
        article["topics"] = new JsonArray([.. topics.Select(name => JsonValue.Create(name))]);
        return workflow.ReplaceAsync(draft.Id, article, draft.Version, cancellation);
    }

    private BulkOutcome ToOutcome(DeskRow row, Result<PublishReport> published) =>
        published.Value switch
        {
            null => new(row, false, published.Problem!.Detail),
            { Outcome: "published" } report => new(row, true, report.Notice),
            var report => new(
                row,
                report.Outcome is "scheduled" or "accepted" or PublishOutcomes.Pending,
                ChangeReport.JoinNotices(text["bulk.outcome." + report.Outcome], report.Notice)
            ),
        };

    private sealed record Target(DeskRow Row, Func<Task<BulkOutcome>> Apply, Func<Task<BulkOutcome>> Forecast);
}
