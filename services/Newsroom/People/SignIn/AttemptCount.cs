using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Newsroom.People.SignIn;

/// <summary>The attempts of one account, device or client address that have not succeeded.</summary>
/// <param name="Id">Hash of the counter's name.</param>
/// <param name="Count">Number of attempts.</param>
/// <param name="NotBefore">Earliest time of the next one.</param>
/// <param name="Expires">Time at which the count starts again.</param>
public sealed record AttemptCount(string Id, int Count, DateTimeOffset NotBefore, DateTimeOffset Expires)
    : ExtensibleRecord,
        IDocument
{
    internal static readonly DocumentField<AttemptCount, DateTimeOffset> ByExpires = new(count => count.Expires);

    internal static readonly DocumentSchema<AttemptCount> Schema = new("attempts", [ByExpires])
    {
        Holds = HeldData.Person,
        RetentionReason = "The counters have only hashes, protect against guessing, and expire.",
        IsBackedUp = false,
    };
}
