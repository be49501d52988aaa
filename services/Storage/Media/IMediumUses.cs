using Broadsheet.Contracts;

namespace Broadsheet.Storage.Media;

/// <summary>An index of the articles that use a medium: as a picture, as a video's still, or in a post.</summary>
internal interface IMediumUses
{
    /// <summary>Whether any version of any article, or any post, has the medium.</summary>
    Task<bool> IsUsedAsync(string mediumId, CancellationToken cancellation);

    /// <summary>
    /// Whether a withdrawn article has the medium, or had it in an earlier version, and no other article uses it now.
    /// </summary>
    Task<bool> IsWithdrawnAsync(string mediumId, CancellationToken cancellation);

    /// <summary>Returns those of some media for which <see cref="IsWithdrawnAsync"/> holds, in a few reads.</summary>
    Task<IReadOnlySet<string>> FilterWithdrawnAsync(IReadOnlyList<string> mediumIds, CancellationToken cancellation);

    /// <summary>
    /// Media that a stored version may have taken off the site. For a withdrawal these are all that the article ever
    /// had; otherwise at least those that it dropped since its last announced version.
    /// </summary>
    Task<IReadOnlyList<string>> ListDroppedAsync(Article article, CancellationToken cancellation);
}
