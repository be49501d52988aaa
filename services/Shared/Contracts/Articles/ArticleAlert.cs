namespace Broadsheet.Contracts;

/// <summary>The desk's choices for an article's push notification. No device gets it twice.</summary>
public sealed record ArticleAlert : ExtensibleRecord
{
    public const int MaxTitle = 140;
    public const int MaxText = 240;

    // A note that is sent together with the alert gets its time a moment later.
    private static readonly TimeSpan SameChange = TimeSpan.FromSeconds(2);

    /// <summary>True if no device is to be notified, even of breaking news.</summary>
    public bool? IsWithheld { get; init; }

    /// <summary>The title, as plain text of at most 140 characters; by default the headline.</summary>
    public string? Title { get; init; }

    /// <summary>The text, as plain text of at most 240 characters; by default the standfirst.</summary>
    public string? Text { get; init; }

    /// <summary>
    /// Time at which it is sent, if that is after the article comes out. A time more than 30 minutes ago sends nothing.
    /// </summary>
    public DateTimeOffset? At { get; init; }

    /// <summary>Whether its article has got a correction since, so that its words give way to the article's.</summary>
    public bool IsOutdated(Article article) =>
        article.Notes.Any(note => note.Kind == ArticleNoteKind.Correction && !(note.Time <= At + SameChange));
}
