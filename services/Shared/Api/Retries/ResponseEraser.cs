using Broadsheet.Contracts;
using Broadsheet.Hosting.Modules;

namespace Broadsheet.Api.Retries;

/// <summary>
/// Removes all stored responses when an article or a picture is erased, because any may have its words.
/// </summary>
internal sealed class ResponseEraser(IdempotencyStore store) : ModuleEraser
{
    public override async Task<IEnumerable<string>> EraseAsync(DraftErasure erasure, CancellationToken cancellation)
    {
        if (!erasure.IsExpiry && erasure.ArticleIds.Count > 0)
            await store.RemoveResponsesAsync(null, cancellation);
        return [];
    }

    public override Task RemovePictureAsync(string id, bool isDeleted, CancellationToken cancellation) =>
        store.RemoveResponsesAsync(null, cancellation);
}
