using System.Text.Json.Serialization;

namespace Broadsheet.Contracts;

/// <summary>
/// The desk's edit of an item that it releases from review. The copy that carries it has the edited text, so that the
/// unedited one is never shown.
/// </summary>
public sealed record ReviewEdit : ExtensibleRecord
{
    /// <summary>The item as its source sent it. The source's later copies are compared with it.</summary>
    [JsonConverter(typeof(SplitArticleConverter))]
    public required Article Original { get; init; }

    /// <summary>The fields that the desk has set.</summary>
    public required IReadOnlyList<string> Fields { get; init; }

    /// <summary>Time of the decision; the same in every repetition.</summary>
    public required DateTimeOffset Decided { get; init; }
}
