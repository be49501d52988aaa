using Broadsheet.Mail;

namespace Broadsheet.Audience.Sendings;

/// <summary>A mail that has failed for good, as told by the relay, a bounce mail or a provider's webhook.</summary>
/// <param name="Reply">The words of the server that refused it.</param>
/// <param name="IsHard">Whether its reporter says that the address does not exist.</param>
internal sealed record Bounce(string Reply, bool IsHard)
{
    /// <summary>Whether a provider only says that it has stopped mailing the address after an earlier bounce.</summary>
    public bool IsEcho { get; init; }

    /// <summary>Whether its reporter says that the address is not the cause.</summary>
    public bool IsSoft { get; init; }

    /// <summary>Decides whether the address is to blame. Doubt favours the reader.</summary>
    public BounceVerdict Judge(DomainTally domain)
    {
        if (IsSoft || domain.IsBlocking)
            return BounceVerdict.Blameless;

        var whenNamed = IsHard ? BounceVerdict.Dead : BounceVerdict.Suspect;
        return BounceReply.FindCause(Reply) switch
        {
            BounceCause.UnknownByCode => BounceVerdict.Dead,
            BounceCause.UnknownByWords => whenNamed,
            BounceCause.Unavailable when domain.Accepted > domain.Refused => whenNamed,
            BounceCause.Doubtful when domain.Accepted > domain.Refused => BounceVerdict.Suspect,
            // Providers also call it a hard bounce when a server blocks the sender, so its own reply counts more.
            BounceCause.Unexplained when IsHard && !BounceReply.HasCode(Reply) => BounceVerdict.Dead,
            _ => BounceVerdict.Blameless,
        };
    }
}
