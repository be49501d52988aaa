using Broadsheet.Contracts;
using Broadsheet.Mail;

namespace Broadsheet.Audience.Sendings;

/// <summary>
/// Tells the relay's faults from the readers', by what happens to the other mails of a batch. The code of a reply
/// cannot: relays say 550 for a quota, and 5.1.1 to everybody if their recipient table is wrong. Not thread-safe.
/// </summary>
/// <param name="relayReplies">The <see cref="PassingReplies"/> of the sending's earlier batches.</param>
internal sealed class RefusalJudge(IReadOnlyList<string> relayReplies)
{
    /// <summary>A relay that takes nothing for so many readers in a row has a fault of its own.</summary>
    public const int MaxRun = 10;

    // No later mail can speak for the last refusals of a batch. So few are judged by the earlier mails.
    private const int MaxLast = 3;

    // A run must be this unlikely among the readers who are refused anyway.
    private const double Chance = 0.00001;

    private readonly List<Refusal> refusals = [];
    private readonly HashSet<string> passingReplies = [.. relayReplies];

    // The refusals before this index were followed by a mail that the relay took.
    private int followed;
    private int accepted;

    public bool HasProgress => accepted > 0;

    /// <summary>The reply that the relay gives to everybody; null while it works.</summary>
    public MailResult? RelayFault { get; private set; }

    /// <summary>The last refusal that no accepted mail has followed; null if there is none.</summary>
    public MailResult? LastRefusal => Run.LastOrDefault()?.Result;

    /// <summary>Read it before an attempt. A mail that was on its way says nothing about a later refusal.</summary>
    public int Position => refusals.Count;

    /// <summary>The signatures of the replies that were about the relay, or did not last.</summary>
    public IEnumerable<string> PassingReplies => passingReplies;

    private IEnumerable<Refusal> Run => refusals.Skip(followed).Where(refusal => !refusal.IsRepeated);

    /// <summary>A reply with its codes and words, but without queue ids and times.</summary>
    public static string GetSignature(string? reply) =>
        string.Join(' ', (reply ?? "").Split(' ').Where((word, index) => index < 2 || !word.Any(char.IsDigit)));

    public void Accept(Recipient claim, int position)
    {
        accepted++;
        // Refused a moment ago and taken now, so that reply was not about the reader.
        if (claim is { IsSingledOut: true, Deferrals: 0 })
            passingReplies.Add(GetSignature(claim.Reply));
        followed = Math.Max(followed, position);
    }

    /// <param name="claim">The record before the attempt.</param>
    /// <param name="result">The relay's reply.</param>
    /// <param name="domain">The reader's domain; null if the batch has no other.</param>
    public void Refuse(Recipient claim, MailResult result, string? domain)
    {
        var signature = GetSignature(result.Reason);
        var isRepeated = claim.IsSingledOut == true && GetSignature(claim.Reply) == signature && !MayBeLimit(result);
        refusals.Add(new(claim.Id, result, signature, domain, isRepeated));
        var run = Run.ToList();
        var usualShare = followed / (followed + accepted + 1.0);
        // One large mailbox provider can refuse many readers in a row.
        var isOneProvider = domain is not null && run.TrueForAll(refusal => refusal.Domain == domain);
        if (run.Count >= MaxRun && Math.Pow(usualShare, run.Count) < Chance && !isOneProvider)
        {
            RelayFault ??= result;
            passingReplies.Add(signature);
        }
    }

    /// <summary>Judges all refusals, once the batch has ended.</summary>
    public List<(Refusal Refusal, RefusalVerdict Verdict)> Conclude() =>
        [.. refusals.Select((refusal, index) => (refusal, Judge(refusal, index < followed)))];

    private RefusalVerdict Judge(Refusal refusal, bool isFollowed)
    {
        if (RelayFault is not null && (!isFollowed || refusal.Signature == GetSignature(RelayFault.Reason)))
            return RefusalVerdict.RelayFault;
        if (MayBeLimit(refusal.Result))
            return RefusalVerdict.Undecided;
        if (refusal.IsRepeated)
            return refusal.Result.Outcome == MailOutcome.Deferred ? RefusalVerdict.SingledOut : RefusalVerdict.Final;
        var looksPersonal =
            refusal.Result.Outcome == MailOutcome.BadAddress
            || refusals.Take(followed).Any(other => other.Signature == refusal.Signature);
        var isAmongLastFew = HasProgress && Run.Count() <= MaxLast;
        return isFollowed || (looksPersonal && isAmongLastFew) ? RefusalVerdict.SingledOut : RefusalVerdict.Undecided;
    }

    // A rate limit also singles readers out, but it never says that they do not exist.
    private bool MayBeLimit(MailResult result) =>
        result.Outcome != MailOutcome.BadAddress && passingReplies.Contains(GetSignature(result.Reason));

    internal sealed record Refusal(
        string RecipientId,
        MailResult Result,
        string Signature,
        string? Domain,
        bool IsRepeated
    );
}
