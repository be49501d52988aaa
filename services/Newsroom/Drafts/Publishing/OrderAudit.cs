using Broadsheet.Newsroom.Audit;

namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>Gives the audit entries of an order fixed ids, so that a repeated step adds none.</summary>
internal static class OrderAudit
{
    /// <param name="audit">The log.</param>
    /// <param name="order">The order, whose actor and time the entry gets.</param>
    /// <param name="number">Tells the entries of one order apart.</param>
    /// <param name="action">See <see cref="AuditEntry.Action"/>.</param>
    /// <param name="subject">See <see cref="AuditEntry.Subject"/>.</param>
    /// <param name="url">See <see cref="AuditEntry.Url"/>.</param>
    public static Task RecordAsync(
        this AuditLog audit,
        StoredOrder order,
        ushort number,
        string action,
        string subject,
        string url
    ) =>
        audit.RecordOnceAsync(
            new($"{order.ActId[..^4]}{number:x4}", order.Created, order.By.Id, order.By.Name, action, subject, url)
        );
}
