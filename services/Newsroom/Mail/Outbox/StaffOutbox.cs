using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Newsroom.Mail.Outbox;

/// <summary>Stores mail for the <see cref="StaffMailJob"/>, so that no request waits for the relay.</summary>
internal sealed class StaffOutbox(DocumentCollection<StaffMail> mails, StaffMailJob job, TimeProvider time)
{
    /// <summary>Stores a mail about something that was done, also if its request is cancelled meanwhile.</summary>
    public async Task AddAsync(StaffMail mail)
    {
        var now = time.Now();
        await mails.SetAsync(mail with { Queued = now, Due = now }, CancellationToken.None);
        job.Wake();
    }
}
