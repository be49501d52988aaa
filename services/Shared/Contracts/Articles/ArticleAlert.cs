namespace Broadsheet.Contracts;

/// <summary>
/// The desk's choices for an article's push notification. No device gets it twice. To send a withheld one, clear
/// <c>isWithheld</c> and set <c>at</c>. A new headline or a correction removes the title and text, unless the same
/// change sets them.
/// </summary>
public sealed record ArticleAlert : ExtensibleRecord
{
    public const int MaxTitle = 140;
    public const int MaxText = 240;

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

    /// <summary>
    /// The alert after a change that does not restate it. Its own words end with a new headline or a correction, so
    /// that phones never get what the article no longer says.
    /// </summary>
    public ArticleAlert Follow(Article before, Article after)
    {
        var isCorrected = after.Notes.Any(note =>
            note.Kind == ArticleNoteKind.Correction && !before.Notes.Any(note.IsSameAs)
        );
        return isCorrected || after.Headline != before.Headline ? this with { Title = null, Text = null } : this;
    }
}
