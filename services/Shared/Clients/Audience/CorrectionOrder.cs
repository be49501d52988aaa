namespace Broadsheet.Clients.Audience;

/// <summary>Sends a correction to those who got an article. Repeating it reaches only the rest.</summary>
/// <param name="ArticleId">Id of the article.</param>
/// <param name="Language">Its language.</param>
/// <param name="Key">Tells the corrections of one article apart.</param>
public sealed record CorrectionOrder(string ArticleId, string Language, string Key)
{
    /// <summary>Time of its note; null for a withdrawal.</summary>
    public DateTimeOffset? NoteTime { get; init; }
}
