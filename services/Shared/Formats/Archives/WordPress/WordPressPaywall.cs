using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;

namespace Broadsheet.Formats.Archives.WordPress;

/// <summary>Turns the guards of membership plugins into a restriction, with the text before them as teaser.</summary>
internal static partial class WordPressPaywall
{
    // These also keep text from members, such as notes for the staff.
    private static readonly string[] PrivateGuards = ["private", "su_private", "mepr-hide", "_members_access_role"];

    /// <summary>Notes a guard that restricts the post, or else holds the post for this reason.</summary>
    public static void AddGuard(PostReport report, string name, Finding reason)
    {
        if (report.RestrictTo is null || PrivateGuards.Contains(name, StringComparer.OrdinalIgnoreCase))
            report.Hold(ArchiveState.Restricted, reason);
        else
            report.Guards.Add(name);
    }

    /// <summary>The converted post with its restriction, and with the marker in place of its guards.</summary>
    public static ArticleDraft Apply(ArticleDraft draft, PostReport report)
    {
        if (report.Guards.Count == 0)
            return draft;
        report.Mention("members", new Finding("import.teaser", "It is for members. Other readers get its teaser."));
        if (GuardMark().Matches(draft.Standfirst ?? "").Any(IsGuard))
            report.Hold(
                ArchiveState.Restricted,
                new Finding("import.closedExcerpt", "Its excerpt has text for members, and would be public.")
            );
        var marks = GuardMark().Matches(draft.Body ?? "").Where(IsGuard).ToList();
        var teaserEnd = HasTeaser(marks, report.Guards) ? marks[0].Index : -1;
        return draft with
        {
            RestrictedTo = [report.RestrictTo!],
            Body = GuardMark().Replace(draft.Body ?? "", Replace),
        };

        bool IsGuard(Match mark) => report.Guards.Contains(mark.Groups["name"].Value);

        string Replace(Match mark)
        {
            if (mark.Index == teaserEnd)
                return Paywall.Marker;
            return IsGuard(mark) ? "" : mark.Value;
        }
    }

    // A guard without a place in the text closes all of it. Jetpack's fields only go with its paywall block.
    private static bool HasTeaser(List<Match> marks, HashSet<string> guards) =>
        marks is [var first, ..]
        && !first.Groups["end"].Success
        && guards
            .Except(marks.Select(mark => mark.Groups["name"].Value), StringComparer.OrdinalIgnoreCase)
            .All(name => name.StartsWith("_jetpack_", StringComparison.Ordinal) && guards.Contains("jetpack/paywall"));

    // The converters leave the name of a guard in brackets.
    [GeneratedRegex(
        @"(?:\[|&#91;)(?<end>/)?(?<name>\w[\w/-]{0,80})(?: [^\[\]]{0,300})?(?:\]|&#93;)",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex GuardMark();
}
