using Broadsheet.Contracts;

namespace Broadsheet.Newsroom.Drafts;

/// <summary>The few minutes in which a draft was last edited. It decides which texts its history keeps.</summary>
/// <param name="Since">Time of its first edit.</param>
/// <param name="Until">Time of its last edit.</param>
/// <param name="Authors">Names of those who edited.</param>
public sealed record EditingPeriod(DateTimeOffset Since, DateTimeOffset Until, IReadOnlyList<string> Authors)
    : ExtensibleRecord
{
    // More than a corrected slip. Where several people write, one word may be all that a colleague has added.
    private const int OwnLoss = 40;
    private const int SharedLoss = 4;

    private static readonly TimeSpan Length = TimeSpan.FromMinutes(5);

    internal static EditingPeriod Begin(string author, DateTimeOffset now) => new(now, now, [author]);

    /// <summary>The period after another edit.</summary>
    internal EditingPeriod Add(string author, DateTimeOffset now) =>
        now - Since >= Length ? Begin(author, now) : new(Since, now, [.. Authors.Union([author])]);

    /// <summary>Whether an edit ends the period, is a newcomer's or deletes much, so that the text is kept.</summary>
    internal bool NeedsVersion(string author, DateTimeOffset now, string before, string after) =>
        now - Since >= Length
        || !Authors.Contains(author)
        || CountLost(before, after) >= (Authors.Count > 1 ? SharedLoss : OwnLoss);

    private static int CountLost(ReadOnlySpan<char> before, ReadOnlySpan<char> after)
    {
        var start = before.CommonPrefixLength(after);
        var end = 0;
        while (start + end < Math.Min(before.Length, after.Length) && before[^(end + 1)] == after[^(end + 1)])
            end++;
        return before.Length - start - end;
    }
}
