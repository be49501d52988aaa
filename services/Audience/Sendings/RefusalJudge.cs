using Broadsheet.Contracts;
using Broadsheet.Mail;

namespace Broadsheet.Audience.Sendings;

/// <summary>
/// Tells the relay's faults from the readers', by what happens to the other mails of a batch. The code of a reply
/// cannot: relays say 550 for a quota, and 5.1.1 to everybody if their recipient table is wrong. Not thread-safe.
/// </summary>
/// <param name="relayReplies">The signatures of the replies that have stopped this sending before.</param>
internal sealed class RefusalJudge(IReadOnlyList<string> relayReplies)
{
    /// <summary>A relay that takes nothing for so many readers in a row has a fault of its own.</summary>
    public const int MaxRun = 10;

    // No later mail can speak for the last refusals of a batch. So few are judged by the earlier mails.
    private const int MaxLast = 3;

    private readonly List<Refusal> refusals = [];

    // The refusals before this index were followed by a mail that the relay took.
    private int followed;

    public bool HasProgress { get; private set; }

    /// <summary>The reply that the relay gives to everybody; null while it works.</summary>
    public MailResult? RelayFault { get; private set; }

    /// <summary>Read it before an attempt. A mail that was on its way says nothing about a later refusal.</summary>
    public int Position => refusals.Count;

    private IEnumerable<Refusal> Run => refusals.Skip(followed).Where(refusal => !refusal.IsRepeated);

    /// <summary>A reply with its codes and words, but without queue ids and times.</summary>
    public static string GetSignature(string? reply) =>
        string.Join(' ', (reply ?? "").Split(' ').Where((word, index) => index < 2 || !word.Any(char.IsDigit)));

    public void Accept(int position)
    {
        HasProgress = true;
        followed = Math.Max(followed, position);
    }

    public void Refuse(Recipient claim, MailResult result)
    {
        var signature = GetSignature(result.Reason);
        // A rate limit also singles readers out, but it never says that they do not exist.
        var mayBeLimit = result.Outcome != MailOutcome.BadAddress && relayReplies.Contains(signature);
        var isRepeated = claim.IsSingledOut == true && GetSignature(claim.Reply) == signature && !mayBeLimit;
        refusals.Add(new(claim.Id, result, signature, mayBeLimit, isRepeated));
        if (Run.Count() >= MaxRun)
            RelayFault ??= result;
    }

    /// <summary>Judges all refusals, once the batch has ended.</summary>
    public List<(Refusal Refusal, RefusalVerdict Verdict)> Conclude() =>
        [.. refusals.Select((refusal, index) => (refusal, Judge(refusal, index < followed)))];

    private RefusalVerdict Judge(Refusal refusal, bool isFollowed)
    {
        if (RelayFault is not null && (!isFollowed || refusal.Signature == GetSignature(RelayFault.Reason)))
            return RefusalVerdict.RelayFault;
        if (refusal.MayBeLimit)
            return RefusalVerdict.Undecided;
        if (refusal.IsRepeated)
            return refusal.Result.Outcome == MailOutcome.Deferred ? RefusalVerdict.SingledOut : RefusalVerdict.Final;
        var looksPersonal =
            refusal.Result.Outcome == MailOutcome.BadAddress
            || refusals.Take(followed).Any(other => other.Signature == refusal.Signature);
        var isAmongLastFew = HasProgress && Run.Count() <= MaxLast;
        return isFollowed || (looksPersonal && isAmongLastFew) ? RefusalVerdict.SingledOut : RefusalVerdict.Undecided;
    }

    internal sealed record Refusal(
        string RecipientId,
        MailResult Result,
        string Signature,
        bool MayBeLimit,
        bool IsRepeated
    );
}
