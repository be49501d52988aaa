using System.Text.RegularExpressions;

namespace Broadsheet.Contracts;

/// <summary>Finds the articles that a text refers to. Every URL of an article has its id, on any domain.</summary>
public static partial class ArticleMentions
{
    /// <summary>The words of HTML or JSON that have the form of an article's id.</summary>
    public static IEnumerable<string> ListIds(string? text) => Id().Matches(text ?? "").Select(match => match.Value);

    [GeneratedRegex("(?<![a-z0-9])[a-z0-9]{16}(?![a-z0-9])", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Id();
}
