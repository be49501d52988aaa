using Broadsheet.Contracts;
using Broadsheet.Hosting.Modules;
using Broadsheet.Mail;

namespace Broadsheet.Audience;

/// <summary>Deletes the mails with an erased article that a site without a relay has written to files.</summary>
internal sealed class MailFileEraser(MailFolder folder) : ModuleEraser
{
    public override Task<IEnumerable<string>> EraseAsync(DraftErasure erasure, CancellationToken cancellation)
    {
        // Each story has a link that ends in its id.
        folder.Remove(mail => erasure.ArticleIds.Any(id => mail.Text.Contains(id, StringComparison.Ordinal)));
        return Task.FromResult<IEnumerable<string>>([]);
    }
}
