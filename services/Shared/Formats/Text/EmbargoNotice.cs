using Broadsheet.Text;
using static Broadsheet.Formats.Text.EmbargoWords;

namespace Broadsheet.Formats.Text;

/// <summary>
/// A line that reads like an embargo notice: <c>EMBARGOED until 0001 GMT, 5 May 2026</c>. A notice has only words about
/// the text itself before its term, and a time behind it. News has other words there: <c>Oil embargo until May</c>.
/// </summary>
/// <param name="End">The end that it names; null if that cannot be read in full.</param>
/// <param name="IsAboutText">Whether it surely speaks of its own text, and not of trade or football.</param>
/// <param name="IsWholeLine">Whether the line says nothing else.</param>
public sealed record EmbargoNotice(DateTimeOffset? End, bool IsAboutText, bool IsWholeLine)
{
    /// <summary>Longer lines are prose.</summary>
    public const int MaxLength = 500;

    private const int MaxWordsBeforeUntil = 4;

    /// <summary>
    /// Most time by which an inexact <see cref="End"/> is early. A missing time may be the end of its day, and a
    /// missing zone up to 26 hours later than ours.
    /// </summary>
    public static readonly TimeSpan MaxMisreading = TimeSpan.FromHours(50);

    /// <summary>Whether it states date, time and zone. Otherwise <see cref="End"/> is only our reading.</summary>
    public bool IsExact { get; init; }

    /// <summary>Whether it states no hour. <see cref="End"/> is then the start of its day.</summary>
    public bool IsOnlyDay { get; init; }

    /// <summary>Whether a text may have a notice. Much quicker than <see cref="Read"/>.</summary>
    public static bool HasWord(string text) => text.AsSpan().ContainsAny(Keywords);

    /// <summary>Whether a line is a notice, with its end if that can be read.</summary>
    public static bool Find(string? line, out DateTimeOffset? end)
    {
        var notice = Read(line, written: null);
        end = notice?.End;
        return notice is { IsAboutText: true };
    }

    /// <summary>The notice in a line of plain text; null if there is none.</summary>
    /// <param name="line">The line.</param>
    /// <param name="written">Time at which it was written, for dates without a year.</param>
    public static EmbargoNotice? Read(string? line, DateTimeOffset? written)
    {
        if (line is not { Length: <= MaxLength } || !HasWord(line))
            return null;
        line = WhiteSpace.Collapse(line);
        var words = Word.Split(line);
        return Enumerable
            .Range(0, words.Length)
            .Select(at => Read(line, words, at, written))
            .FirstOrDefault(found => found is not null);
    }

    /// <summary>Whether a note to editors speaks of its item's embargo, and does not say that there is none.</summary>
    public static bool IsMentioned(string note)
    {
        var words = Word.Split(note);
        return !Denials.IsIn(words)
            && Enumerable
                .Range(0, words.Length)
                .Any(at =>
                    Notices.IsAt(words, at)
                    || (Terms.IsAt(words, at) || TermsWithClock.IsAt(words, at))
                        && (at == 0 || Openings.IsAt(words, at - 1))
                        && words[at].Text != "for"
                );
    }

    private static EmbargoNotice? Read(string line, Word[] words, int term, DateTimeOffset? written)
    {
        var length = Math.Max(Notices.Match(words, term), Terms.Match(words, term));
        var needsClock = length == 0;
        if (needsClock && (length = TermsWithClock.Match(words, term)) == 0)
            return null;

        var (first, time) = (term, term + length);
        while (Openings.IsAt(words, first - 1) && !StartsClause(line, words, first))
            first--;
        var isLine = Enumerable.Range(0, first).All(at => Openings.IsAt(words, at));
        var isOwn = Demonstratives.IsIn(words[first..term]) && !needsClock;
        var isPlain =
            Notices.IsAt(words, term)
            || line[..words[first].Start].TrimEnd() is [.., '(' or '[']
            || line.AsSpan(words[term].Start).StartsWith("EMBARGO") && line.Any(char.IsLower);
        while (Connectors.Match(words, time) is > 0 and var skipped)
            time += skipped;

        var rest = time < words.Length ? line[words[time].Start..].TrimEnd(" .,()*!=<]-".ToCharArray()) : "";
        var (end, hasHour, isExact) = EmbargoParser.Read(rest, written);
        var hasClock = TimeMention.HasClock(rest);
        if (needsClock && !hasClock)
            return null;
        var isLabel = isLine || isOwn || StartsClause(line, words, first) && (isPlain || hasClock);
        var namesTime =
            end is not null
            || Until.IsIn(words[term..time])
            || TimeMention.IsTimeWord(words, time)
                && TimeMention.NamesTime(rest)
                && (isPlain || hasClock || TimeMention.CountOtherWords(rest) <= 1)
            || hasClock && TimeMention.CountOtherWords(rest) <= 2;
        // "Under embargo", "Embargoed: Harbour report". The word "Embargo" alone is a topic.
        var isBare =
            Notices.IsAt(words, term) && line[words[term + length - 1].End..].TrimStart() is [':', ..]
            || words.Length > 1
                && isPlain
                && Enumerable.Range(time, words.Length - time).All(at => Openings.IsAt(words, at))
            || isLine && words is [{ Text: "embargoed" }];
        if (isLabel && (namesTime || isBare) || isOwn || isLine && Demonstratives.IsAt(words, time))
            // A road that is closed until an hour reads the same.
            return new(end, IsAboutText: !needsClock, IsWholeLine: isLine && end is not null && !needsClock)
            {
                IsExact = isExact,
                IsOnlyDay = !hasHour,
            };
        return needsClock ? null : ReadSentence(line, words, term + length, written);
    }

    // "Northlight's results are embargoed until 10:00 on Friday." News goes on behind the time.
    private static EmbargoNotice? ReadSentence(string line, Word[] words, int after, DateTimeOffset? written)
    {
        for (var at = after; at <= after + MaxWordsBeforeUntil && at < words.Length; at++)
        {
            if (!Until.IsAt(words, at))
                continue;
            var rest = line[words[at].End..];
            if (!TimeMention.HasClock(rest) || TimeMention.CountOtherWords(rest) > 1)
                return null;
            var (end, _, isExact) = EmbargoParser.Read(rest.TrimEnd('.', ' '), written);
            return new(end, IsAboutText: false, IsWholeLine: false) { IsExact = isExact };
        }
        return null;
    }

    private static bool StartsClause(string line, Word[] words, int at) =>
        at == 0
        || line.AsSpan()[words[at - 1].End..words[at].Start] is var gap
            && (gap.ContainsAny(".:;([|–—") || gap.Contains(" -", StringComparison.Ordinal));
}
