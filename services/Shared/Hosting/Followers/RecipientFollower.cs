using Broadsheet.Contracts;

namespace Broadsheet.Hosting.Followers;

/// <summary>
/// Follows articles for some stored records, such as webhooks. Each record has its own position, which so begins with
/// it and travels with it in backups. Without records, nothing is read from Storage.
/// </summary>
/// <typeparam name="T">The record.</typeparam>
public abstract class RecipientFollower<T>(string name, FollowerContext context) : ArticleFollower(name, context)
{
    /// <summary>The start of the process, for records of releases that stored no position.</summary>
    protected DateTimeOffset StartedAt { get; } = context.Time.Now();

    /// <summary>The records for which articles are followed now.</summary>
    public abstract Task<IReadOnlyList<T>> ListAsync(CancellationToken cancellation);

    /// <summary>Storage's time up to which the record has had all changes.</summary>
    protected abstract DateTimeOffset GetPosition(T recipient);

    /// <summary>Stores the next position of a record, as it was listed before the catch-up.</summary>
    protected abstract Task SavePositionAsync(T recipient, DateTimeOffset position, CancellationToken stopping);

    /// <summary>Does the module's work for changed articles, withdrawn ones included.</summary>
    /// <param name="recipients">The records; at least one.</param>
    /// <param name="changes">The articles. A line of the export may repeat one for its posts.</param>
    /// <param name="exportedAt">Storage's time if they come from its export; null for events.</param>
    /// <param name="cancellation">Ends the work.</param>
    protected abstract Task ApplyAsync(
        IReadOnlyList<T> recipients,
        IReadOnlyList<ArticlePublished> changes,
        DateTimeOffset? exportedAt,
        CancellationToken cancellation
    );

    /// <inheritdoc />
    protected sealed override async Task ApplyAsync(
        IReadOnlyList<ArticlePublished> changes,
        CancellationToken cancellation
    )
    {
        var recipients = await ListAsync(cancellation);
        IsInUse = recipients.Count > 0;
        if (IsInUse)
            await ApplyAsync(recipients, changes, exportedAt: null, cancellation);
    }

    private protected sealed override async Task<bool> CatchUpAsync(CancellationToken stopping)
    {
        var recipients = await ListAsync(stopping);
        if (recipients.Count == 0)
            return false;
        var position = await ReadChangesAsync(
            recipients.Min(GetPosition),
            (lines, exportedAt) => ApplyAsync(recipients, lines, exportedAt, stopping),
            stopping
        );
        foreach (var recipient in recipients)
            await SavePositionAsync(recipient, position, stopping);
        return true;
    }
}
