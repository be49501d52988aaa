using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Drafts;

namespace Broadsheet.Newsroom.Desk;

/// <summary>An action on the selected rows.</summary>
/// <param name="Name">Its value in the form. Its UI text has the prefix <c>bulk.</c>.</param>
/// <param name="Needs">The permission that it needs.</param>
/// <param name="AsksFirst">Whether a page with the rows asks for a choice or a confirmation.</param>
public sealed record BulkAction(string Name, Permissions Needs, bool AsksFirst)
{
    public static IReadOnlyList<BulkAction> All { get; } =
    [
        new("publish", Permissions.Publish, true),
        new("unpublish", Permissions.Publish, true),
        new("assign", Permissions.Write, true),
        new("section", Permissions.Write, true),
        new("topic", Permissions.Write, true),
        new("bin", Permissions.Write, false),
        new("restore", Permissions.Write, false),
        new("delete", Permissions.Write, true),
    ];

    /// <summary>The key of the reason why an actor cannot apply this action to a row; null if it can.</summary>
    public string? FindObstacle(DeskRow row, Actor actor) =>
        !actor.May(Needs) ? $"error.needs{Needs}"
        : row.Draft is { } draft ? FindDraftObstacle(draft, actor)
        : (Name, row.State) switch
        {
            ("assign" or "bin" or "restore" or "delete", _) => "bulk.onlyDrafts",
            _ when !actor.May(Permissions.Publish) => "error.needsPublish",
            (_, ArticleStates.Killed) => "history.already." + row.State,
            ("publish", ArticleStates.Published) => "history.already." + row.State,
            ("unpublish", ArticleStates.Withdrawn) => "history.already." + row.State,
            _ => null,
        };

    public bool Fits(DeskRow row, Actor actor) => FindObstacle(row, actor) is null;

    private string? FindDraftObstacle(Draft draft, Actor actor) =>
        (Name, draft.State) switch
        {
            ("unpublish", _) => "bulk.onlyArticles",
            ("section", _) when draft.IsPage => "bulk.isPage",
            ("topic", _) when draft.IsPage => "bulk.pageHasNoTopics",
            (_, DraftState.Published) => "bulk.alreadySent",
            ("restore" or "delete", DraftState.Binned) => DraftRules.FindObstacle(draft, DraftState.Draft, actor),
            ("restore" or "delete", _) => "bulk.notInBin",
            (_, DraftState.Binned) => "bulk.inBin",
            ("bin", _) => DraftRules.FindObstacle(draft, DraftState.Binned, actor),
            _ => null,
        };
}
