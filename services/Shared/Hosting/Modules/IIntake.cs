using Broadsheet.Contracts;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Hosting.Modules;

/// <summary>
/// The articles that are on their way in, for the modules that run beside Ingestion and cannot reference it.
/// </summary>
public interface IIntake
{
    /// <summary>The problem of a request that needs a write which has not arrived in time.</summary>
    static Problem Late { get; } =
        new(
            "An earlier change of this article is still on its way to the store. Try again in a moment.",
            StatusCodes.Status503ServiceUnavailable
        );

    /// <summary>Waits for the writes of one article. False if some are late, or the broker is down.</summary>
    Task<bool> WaitForArticleAsync(string id, CancellationToken cancellation);

    /// <summary>The problem if an article, or its item in review, is beyond a section limit or unknown.</summary>
    Task<Problem?> CheckSectionAsync(string id, string sections, CancellationToken cancellation);

    /// <summary>The time at which Rendering confirmed this version of an article or a later one; else null.</summary>
    Task<DateTimeOffset?> FindVisibleTimeAsync(string id, int version, CancellationToken cancellation);

    /// <summary>Selects the acceptances that Storage has not confirmed.</summary>
    Task<IReadOnlySet<Guid>> FilterWaitingAsync(IReadOnlyList<Guid> ids, CancellationToken cancellation);

    /// <summary>Deletes an acceptance, so that it is never sent again.</summary>
    Task DropAsync(Guid id, CancellationToken cancellation);

    /// <summary>Replaces the receipt of an erased article, which has its URL, and so its headline.</summary>
    Task RecordErasureAsync(ArticleState tombstone);

    /// <summary>The ids of the sample articles; null while they are being loaded.</summary>
    /// <param name="isRemoval">Whether to abandon a loading that was interrupted. Otherwise it is never null.</param>
    IReadOnlyList<string>? ListSamples(bool isRemoval);

    /// <summary>Takes the samples' blocks off the home page, unless somebody has arranged them.</summary>
    Task RemoveSampleBlocksAsync(CancellationToken cancellation);
}
