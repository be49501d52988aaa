using Broadsheet.Contracts;

namespace Broadsheet.Site.Members;

/// <summary>A link that opens one article with its giver's access.</summary>
/// <param name="Token">The id of the giver, a hyphen and a secret.</param>
/// <param name="ArticleId">Id of the article.</param>
/// <param name="Created">Time at which it was made.</param>
/// <param name="End">Time at which it expires, or was revoked.</param>
public sealed record GiftLink(string Token, string ArticleId, DateTimeOffset Created, DateTimeOffset End)
    : ExtensibleRecord
{
    /// <summary>The access that its giver had then. It lasts as long as the link.</summary>
    public IReadOnlyList<string>? Levels { get; init; }

    public string GetPath() => $"/articles/{ArticleId}?{AccessQuery.GiftParameter}={Token}";
}
