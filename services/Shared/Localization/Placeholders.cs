using System.Text;

namespace Broadsheet.Localization;

/// <summary>The names in braces in a text, such as <c>{count}</c>.</summary>
public static class Placeholders
{
    /// <summary>The value that chooses a text's plural form.</summary>
    public const string Count = "count";

    public static IEnumerable<string> List(string text) =>
        text.Split('{').Skip(1).Where(part => part.Contains('}')).Select(part => part.Split('}')[0]);

    /// <summary>Replaces those that have a value. Braces in a value stay as they are.</summary>
    public static string Fill(string text, Func<string, string?> findValue)
    {
        var parts = text.Split('{');
        var result = new StringBuilder(parts[0]);
        foreach (var part in parts.Skip(1))
        {
            if (part.Split('}', 2) is [var name, var rest] && findValue(name) is { } value)
                result.Append(value).Append(rest);
            else
                result.Append('{').Append(part);
        }
        return result.ToString();
    }
}
