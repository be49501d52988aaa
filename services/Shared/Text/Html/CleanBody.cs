namespace Broadsheet.Text.Html;

/// <summary>The cleaned body of an article, see <c>Article.Body</c>.</summary>
/// <param name="Html">HTML with the allowed elements and attributes only.</param>
/// <param name="Text">The visible text as one line; null if there is none.</param>
public sealed record CleanBody(string Html, string? Text)
{
    /// <summary>
    /// The body that identifies an article without guid or link; null if it is this one. Stored ids are hashes of a
    /// text that lacks some spaces and some words of figures, and has the comments of word processors. So this text
    /// must never change. Readers do not see it.
    /// </summary>
    public CleanBody? ForId { get; init; }

    /// <summary>Content that was left out, one sentence each, for the sender. Mere markup is not listed.</summary>
    public IReadOnlyList<string> Changes { get; init; } = [];
}
