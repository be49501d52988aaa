using Broadsheet.Site.Fronts;

namespace Broadsheet.Newsroom.Fronts;

/// <summary>The state of a block's form, besides the block.</summary>
/// <param name="Key">The block that is being changed; empty for a new one.</param>
/// <param name="Seen">The keys of all blocks when the form was opened.</param>
public sealed record BlockFormState(string Key, IReadOnlyList<string> Seen)
{
    /// <summary>The words in the search for stories.</summary>
    public string Words { get; init; } = "";

    /// <summary>The version that a colleague has saved meanwhile.</summary>
    public FrontBlock? Theirs { get; init; }
}
