namespace Broadsheet.Audience.Sendings;

/// <summary>A way to readers: mail or push.</summary>
internal interface IChannel
{
    bool IsPush { get; }

    /// <summary>Whether messages are written to files instead of being sent.</summary>
    bool IsSaving => false;

    /// <summary>The number of messages that are on their way at once.</summary>
    int Concurrency { get; }

    /// <summary>Stands in a rendered message for the secret of each reader's links; null if it has none.</summary>
    string? TokenPlaceholder { get; }

    /// <summary>The most recipients that a sending can have.</summary>
    Task<long> CountAsync(Sending sending, CancellationToken cancellation);

    /// <summary>Looks at the next readers after the cursor. Returns those who want it, and the last one seen.</summary>
    Task<(List<SendingCandidate> Candidates, string? Last)> ListAsync(
        Sending sending,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>Whether a reader wants the message, but the address is suppressed.</summary>
    Task<bool> IsSuppressedAsync(Sending sending, string id) => Task.FromResult(false);

    /// <summary>Counts a message against the provider's limits, or returns the time at which to ask again.</summary>
    Task<DateTimeOffset?> TakeAllowanceAsync() => Task.FromResult<DateTimeOffset?>(null);

    /// <summary>
    /// Waits for the rate limit, then reads a reader again; null if the message is not wanted any more.
    /// </summary>
    Task<Addressee?> FindAsync(Sending sending, SendingCandidate candidate, CancellationToken cancellation);

    /// <summary>Closes idle connections.</summary>
    Task CloseAsync();
}
