using Broadsheet.Audience.Sendings;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Modules;
using Broadsheet.Mail;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience;

/// <summary>
/// Deletes the mails with an erased article that a site without a relay has written to files. Keeps items that were
/// sent to readers from expiring.
/// </summary>
internal sealed class MailFileEraser(MailFolder folder, DocumentCollection<Sending> sendings) : ModuleEraser
{
    public override Task<IEnumerable<string>> EraseAsync(DraftErasure erasure, CancellationToken cancellation)
    {
        // Each story has a link that ends in its id.
        folder.Remove(mail => erasure.ArticleIds.Any(id => mail.Text.Contains(id, StringComparison.Ordinal)));
        return Task.FromResult<IEnumerable<string>>([]);
    }

    public override async Task<IEnumerable<string>> FindKeptAsync(
        IReadOnlyList<string> articleIds,
        CancellationToken cancellation
    )
    {
        var kept = new List<string>();
        foreach (var id in articleIds)
            if (await sendings.CountAsync(new(Sending.ByStory.Has(id)), cancellation) > 0)
                kept.Add(id);
        return kept;
    }
}
