using Broadsheet.Newsroom.Access;

namespace Broadsheet.Newsroom.Desk;

/// <summary>A bulk action with the keys of its rows, see <see cref="DeskRow.Key"/>.</summary>
public sealed record BulkOrder(BulkAction Action, IReadOnlyList<string> Keys)
{
    /// <summary>The most rows of one order.</summary>
    public const int MaxRows = 100;

    public const int MaxTopic = 80;

    /// <summary>The topic to add.</summary>
    public string? Topic { get; init; }

    /// <summary>The person to assign to; null for nobody.</summary>
    public Actor? Assignee { get; init; }

    /// <summary>The section to move to, like <c>News / Local</c>.</summary>
    public string? Section { get; init; }
}
