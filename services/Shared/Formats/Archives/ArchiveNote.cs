using Broadsheet.Contracts;

namespace Broadsheet.Formats.Archives;

/// <summary>A line of an import's report. It quotes only words that would otherwise vanish.</summary>
/// <param name="Subject">A short name by which notes can be counted: <c>comments</c>, <c>shortcode [poll]</c>.</param>
/// <param name="Finding">One or two sentences for an editor.</param>
/// <param name="IsLoss">Whether something does not move. Otherwise it moves, but deserves a look.</param>
public sealed record ArchiveNote(string Subject, Finding Finding, bool IsLoss = false)
{
    public string Text => Finding.ToString();

    /// <summary>Whether it needs no action, so that one line may stand for all posts with it.</summary>
    public bool IsRoutine { get; init; }
}
