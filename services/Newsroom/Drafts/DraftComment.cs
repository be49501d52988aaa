using Broadsheet.Contracts;

namespace Broadsheet.Newsroom.Drafts;

/// <summary>A comment for colleagues. It is stored beside the article, so readers never get it.</summary>
/// <param name="Id">Chosen by the sender, so that sending it again adds nothing; at most 64 characters.</param>
/// <param name="Author">Name of the person or key that wrote it.</param>
/// <param name="Time">Time at which it was stored.</param>
/// <param name="Text">Plain text of at most 10,000 characters.</param>
/// <param name="Quote">
/// The passage that it is about, as it read then, truncated to 200 characters. Absent for a comment on the whole draft,
/// and for a reply.
/// </param>
/// <param name="Parent">Id of the comment that it replies to.</param>
/// <param name="IsResolved">Whether somebody has marked it as dealt with.</param>
public sealed record DraftComment(
    string Id,
    string Author,
    DateTimeOffset Time,
    string Text,
    string? Quote,
    string? Parent,
    bool IsResolved
) : ExtensibleRecord
{
    /// <summary>Ids of the people whom it mentions with <c>@</c>, and who have not commented since.</summary>
    public IReadOnlyList<string>? WaitsFor { get; init; }

    /// <summary>Names of the people whom it mentions in vain, because they cannot open the draft's section.</summary>
    public IReadOnlyList<string>? Unreached { get; init; }
}
