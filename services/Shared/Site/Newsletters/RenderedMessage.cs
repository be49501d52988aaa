using Broadsheet.Site.Addresses;

namespace Broadsheet.Site.Newsletters;

/// <summary>The response to a <see cref="MessageOrder"/>.</summary>
/// <param name="Subject">The subject of a mail, or the title of a notification.</param>
/// <param name="Summary">The text of a notification.</param>
/// <param name="Url">The page that a notification opens.</param>
/// <param name="ArticleIds">The stories that it has.</param>
public sealed record RenderedMessage(string Subject, string Summary, string Url, IReadOnlyList<string> ArticleIds)
{
    /// <summary>The HTML part of a mail.</summary>
    public string Html { get; init; } = "";

    /// <summary>The text part of a mail.</summary>
    public string Text { get; init; } = "";

    /// <summary>The access levels that its first story admits; null if that is free.</summary>
    public IReadOnlyList<string>? RestrictedTo { get; init; }

    /// <summary>The list that a notification carries; null if it is not known.</summary>
    public MirrorList? Mirrors { get; init; }
}
