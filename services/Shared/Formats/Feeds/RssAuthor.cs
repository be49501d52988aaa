using Broadsheet.Formats.Text;

namespace Broadsheet.Formats.Feeds;

/// <summary>
/// Reads the author of a feed's item. RSS 2.0 prescribes a mail address with a name: <c>mara@example.org (Mara
/// Velde)</c>.
/// </summary>
internal static class RssAuthor
{
    /// <summary>The names in an author field of any form, without mail addresses.</summary>
    public static IReadOnlyList<string> ParseNames(string? author)
    {
        if (author?.Contains('@') != true)
            return BylineParser.ParseAuthorField(author);
        var words = author.Replace("(", " (").Replace("<", " <").Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var name = string.Join(' ', words.Where(word => word.IndexOf('@', 1) < 0));
        return BylineParser.ParseAuthorField(name is ['(', .. var inner, ')'] ? inner : name);
    }
}
