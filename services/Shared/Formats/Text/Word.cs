using System.Globalization;

namespace Broadsheet.Formats.Text;

/// <summary>A run of letters or of digits in a line.</summary>
/// <param name="Text">The word in lower case.</param>
/// <param name="Start">Index of its first character in the line.</param>
public readonly record struct Word(string Text, int Start)
{
    /// <summary>Index behind its last character.</summary>
    public int End => Start + Text.Length;

    public bool IsNumber => char.IsDigit(Text[0]);

    /// <summary>The words of a line. <c>5pm</c> is two, and punctuation is none.</summary>
    public static Word[] Split(string line)
    {
        var words = new List<Word>();
        for (int start = 0, end = 1; start < line.Length; end++)
            if (end == line.Length || GetKind(line[end]) != GetKind(line[start]))
            {
                if (GetKind(line[start]) != 0)
                    words.Add(new(line[start..end].ToLowerInvariant(), start));
                start = end;
            }
        return [.. words];
    }

    private static int GetKind(char sign) =>
        char.IsDigit(sign) ? 1
        : char.GetUnicodeCategory(sign) <= UnicodeCategory.EnclosingMark ? 2
        : 0;
}
