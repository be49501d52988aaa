using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Site.Urls;

/// <summary>
/// The old URL of a redirect as a regular expression. It begins with <c>^</c>, which tells it from the keys of
/// <see cref="FormerUrl"/>. Its engine never backtracks, so matching takes linear time.
/// </summary>
public sealed partial class RedirectPattern(string expression)
{
    /// <summary>The most patterns of a site. Every process has them in memory.</summary>
    public const int MaxCount = 5_000;

    private const int MaxLength = 500;
    private const RegexOptions Options =
        RegexOptions.NonBacktracking | RegexOptions.IgnoreCase | RegexOptions.CultureInvariant;

    // Building an automaton takes milliseconds and much memory, so that waits for a URL which has this text.
    private readonly string requiredText = FindRequiredText(expression);
    private readonly Lazy<Regex> regex = new(() => new(expression, Options, Regex.InfiniteMatchTimeout));

    /// <summary>Whether it is about the query too. Others get only the path.</summary>
    public bool HasQuery { get; } = expression.Contains(@"\?", StringComparison.Ordinal);

    /// <summary>Whether it spells letters in percent-encoding, and so needs the URL in that form.</summary>
    public bool IsEncoded { get; } = expression.Contains('%', StringComparison.Ordinal);

    public static bool IsPattern(string key) => key.StartsWith('^');

    /// <summary>The URL of an expression that matches only one, such as <c>^/about/?$</c>; otherwise null.</summary>
    public static string? FindOnlyUrl(string expression) =>
        OneUrl().Match(expression) is { Success: true } match
            ? match.Groups["url"].Value.Replace(@"\", "", StringComparison.Ordinal)
            : null;

    /// <summary>The reason why it cannot be used with a target; null if it can.</summary>
    public Problem? FindProblem(string target)
    {
        if (expression.Length > MaxLength)
            return new Problem($"from: a pattern can have {MaxLength} characters.")
                .WithCode("tooLong", ("count", MaxLength))
                .At("from");
        try
        {
            return GroupReference()
                    .Matches(target)
                    .FirstOrDefault(group => !regex.Value.GetGroupNumbers().Contains(group.Value[1] - '0'))
                    is { } missing
                    ? new Problem($"to: the pattern has no group for {missing.Value}.")
                        .WithCode("redirect.group", ("group", missing.Value))
                        .At("to")
                : regex.Value.GetGroupNumbers().Length > 10
                    ? new Problem("from: a pattern can have nine groups.").WithCode("redirect.unsupported").At("from")
                : null;
        }
        catch (RegexParseException error)
        {
            return new Problem($"from: this is no valid regular expression near character {error.Offset}.")
                .WithCode("redirect.pattern", ("position", error.Offset))
                .At("from");
        }
        catch (NotSupportedException)
        {
            return new Problem(
                "from: lookahead, lookbehind, backreferences and very long repetitions are not supported."
            )
                .WithCode("redirect.unsupported")
                .At("from");
        }
    }

    /// <summary>
    /// The target with the groups of a URL, followed by the rest of that URL; null if it does not match.
    /// </summary>
    public string? Apply(string url, string target) =>
        url.Contains(requiredText, StringComparison.OrdinalIgnoreCase)
        && regex.Value.Match(url) is { Success: true } match
            ? GroupReference().Replace(target, group => match.Groups[group.Value[1] - '0'].Value)
                + url[(match.Index + match.Length)..]
            : null;

    // The longest run of plain characters outside groups. It may be empty, but every match has it.
    private static string FindRequiredText(string expression)
    {
        var (longest, depth) = ("", 0);
        foreach (Match token in Token().Matches(expression))
        {
            depth += token.Value switch
            {
                "(" => 1,
                ")" => -1,
                _ => 0,
            };
            // Escapes such as \x2f go on beyond their token, and (?x) changes the meaning of all that follows.
            if ((depth == 0 && token.Value == "|") || token.Groups["unclear"].Success)
                return "";
            if (depth == 0 && token.Groups["plain"].Value is var plain && plain.Length > longest.Length)
                longest = plain;
        }
        return longest;
    }

    [GeneratedRegex(
        @"(?<unclear>\\[xucpPk0-9]|\(\?[a-z#-]|\[\^?\]|-\[)|\\.|\[(?:\\.|[^\]\\])*\]|\{[^}]*\}"
            + "|(?<plain>(?:[A-Za-z0-9/_-](?![?*{]))+)|.",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Token();

    // People leave the dot of index.php unescaped.
    [GeneratedRegex(
        @"\A\^(?<url>(?=\\?/)(?:[^\\^$|?*+()\[\]{}]|\\[^\w])+?)(?:\\?/\?|\((?:\?:)?\\?/\)\?)?\$\z",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex OneUrl();

    [GeneratedRegex(@"\$[0-9]", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex GroupReference();
}
