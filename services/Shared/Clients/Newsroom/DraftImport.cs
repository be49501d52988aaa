using Broadsheet.Contracts;

namespace Broadsheet.Clients.Newsroom;

/// <summary>A draft from an archive, which Ingestion sends to Newsroom. A repetition changes nothing.</summary>
/// <param name="Id">Id of the draft.</param>
/// <param name="Article">Its content as JSON of the article API.</param>
/// <param name="Author">Name of its first author.</param>
/// <param name="Changed">Time of its last change at the old site.</param>
/// <param name="IsBinned">Whether it was in the old site's trash.</param>
public sealed record DraftImport(string Id, string Article, string? Author, DateTimeOffset Changed, bool IsBinned)
{
    /// <summary>Newsroom's endpoint for a list of them. The gateway does not forward it.</summary>
    public const string Path = "/drafts/import";

    /// <summary>Whether it was sent before with fewer media. It then replaces only a draft that is unedited.</summary>
    public bool IsReplacement { get; init; }

    /// <summary>The brief of a sample's planned story.</summary>
    public string? Brief { get; init; }

    /// <summary>The day of a sample's planned story, like <c>2027-05-17</c>.</summary>
    public string? PlannedDay { get; init; }

    /// <summary>Id of the sample that it follows up. It is removed with that, unless it was changed.</summary>
    public string? FollowedArticleId { get; init; }
}
