namespace Broadsheet.Hosting.Senders;

/// <summary>
/// Keeps a copy of the site from acting as the real one. The job runner skips the jobs of each <see cref="Sender"/>.
/// The mailer, the bucket and <see cref="HoldHandler"/> reject whatever else tries to send.
/// </summary>
public sealed class SendingHold(Func<bool> isOn, IEnumerable<Sender> senders)
{
    /// <summary>The message of every rejection. Anyone may read it.</summary>
    public const string Reason = "Sending is on hold, because this site is a copy or its move has not been confirmed.";

    private readonly HashSet<string> jobs = [.. senders.SelectMany(sender => sender.Jobs)];

    public bool IsOn => isOn();

    internal bool Stops(string job) => jobs.Contains(job) && IsOn;
}
