using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Text;

/// <summary>Finds the articles and media that a text refers to. Their URLs have their ids, on any domain.</summary>
public static partial class ArticleMentions
{
    /// <summary>The words of HTML or JSON that have the form of such an id.</summary>
    public static IEnumerable<string> ListIds(string? text) => Id().Matches(text ?? "").Select(match => match.Value);

    [GeneratedRegex(
        "(?<![a-z0-9])(?:[a-z0-9]{16}|[a-f0-9]{32})(?![a-z0-9])",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Id();
}
