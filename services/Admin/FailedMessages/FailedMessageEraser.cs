using Broadsheet.Contracts;
using Broadsheet.Hosting.Modules;

namespace Broadsheet.Admin.FailedMessages;

/// <summary>Deletes the failed messages of erased articles.</summary>
internal sealed class FailedMessageEraser(IFailedMessageStore failedMessages) : ModuleEraser
{
    // The message of a post names its article only in its content.
    public override async Task<IEnumerable<string>> EraseAsync(DraftErasure erasure, CancellationToken cancellation)
    {
        var ids = erasure.ArticleIds;
        foreach (var message in await failedMessages.ListAsync(cancellation))
            if (
                message.ArticleId is not null
                    ? ids.Contains(message.ArticleId)
                    : (await failedMessages.FindAsync(message.Id, cancellation))?.Content?.Body is { } body
                        && ids.Any(body.Contains)
            )
                await failedMessages.RemoveAsync(message, cancellation);
        return [];
    }
}
