using Broadsheet.Contracts;

namespace Broadsheet.Audience.Readers;

/// <summary>A reader's yes or no to a newsletter.</summary>
/// <param name="Newsletter">Id of the newsletter. A no can have <c>*</c> for all.</param>
/// <param name="IsSubscribed">Whether it is a yes.</param>
/// <param name="Origin">The way in which the site learnt of it.</param>
/// <param name="Time">Time at which the reader made it; absent if its origin does not say.</param>
/// <param name="Recorded">Time at which the site learnt of it.</param>
internal sealed record Choice(
    string Newsletter,
    bool IsSubscribed,
    ConsentOrigin Origin,
    DateTimeOffset? Time,
    DateTimeOffset Recorded
) : ExtensibleRecord
{
    public const string All = "*";

    public static Choice Yes(string newsletter, ConsentOrigin origin, DateTimeOffset now) =>
        new(newsletter, true, origin, now, now);

    public static Choice No(string newsletter, ConsentOrigin origin, DateTimeOffset now) =>
        new(newsletter, false, origin, now, now);

    /// <summary>Whether the reader made it here, as opposed to a list or a program that reports it.</summary>
    public bool IsOwn() => Origin is not (ConsentOrigin.Import or ConsentOrigin.Api);
}
