namespace Broadsheet.Clients.Newsroom;

/// <summary>A draft that is no article or page yet, for the site's export.</summary>
/// <param name="Id">Id of the draft.</param>
/// <param name="Article">Its content as JSON of the article API.</param>
/// <param name="Changed">Time of its last change.</param>
/// <param name="IsPage">Whether it is to become a static page.</param>
public sealed record ExportedDraft(string Id, string Article, DateTimeOffset Changed, bool IsPage)
{
    /// <summary>Newsroom's endpoint for a page of them. The gateway does not forward it.</summary>
    public const string Path = "/drafts/export";
}
