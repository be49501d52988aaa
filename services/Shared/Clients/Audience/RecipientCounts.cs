using Broadsheet.Contracts;

namespace Broadsheet.Clients.Audience;

/// <summary>Numbers of a sending's recipients, by what became of their messages.</summary>
/// <param name="Accepted">The relay or push service has taken them.</param>
/// <param name="Waiting">They will be tried again.</param>
/// <param name="Refused">They will never arrive.</param>
/// <param name="Unknown">A connection or a process broke off while they were on their way.</param>
public sealed record RecipientCounts(long Accepted, long Waiting, long Refused, long Unknown) : ExtensibleRecord
{
    /// <summary>They were only written to files, because Audience had no relay.</summary>
    public long Saved { get; init; }

    /// <summary>The devices that were left out because they had reached their daily limit of notifications.</summary>
    public long OverLimit { get; init; }

    /// <summary>The devices that were left out because newer breaking news had reached them first.</summary>
    public long Overtaken { get; init; }
}
