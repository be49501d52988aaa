using Broadsheet.Hosting.Modules;

namespace Broadsheet.Admin.FailedMessages;

/// <summary>Store of failed messages: SQLite in one process, MongoDB for many.</summary>
internal interface IFailedMessageStore : IFailedAcceptances
{
    /// <summary>Adds a message. If it is listed already, its time and count change instead.</summary>
    Task AddAsync(FailedMessage message, CancellationToken cancellation);

    /// <summary>All messages without their content, the latest failure first.</summary>
    Task<IReadOnlyList<FailedMessage>> ListAsync(CancellationToken cancellation);

    /// <summary>A message with its content, or null.</summary>
    Task<FailedMessage?> FindAsync(string id, CancellationToken cancellation);

    /// <summary>Removes a message unless it has failed again since it was read.</summary>
    Task RemoveAsync(FailedMessage message, CancellationToken cancellation);
}
