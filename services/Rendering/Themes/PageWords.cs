using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Templates;

namespace Broadsheet.Rendering.Themes;

/// <summary>Reads the words of a page in a form that a theme's choice of case and spacing does not change.</summary>
internal static partial class PageWords
{
    /// <summary>The markup without some of its parts, and without what browsers do not show.</summary>
    public static string Remove(ReadOnlySpan<char> html, IEnumerable<SafeHtml?> parts)
    {
        foreach (var part in parts)
        {
            var sought = part.ToString().AsSpan().Trim();
            var start = sought.IsEmpty ? -1 : html.IndexOf(sought);
            if (start >= 0)
                html = string.Concat(html[..start], html[(start + sought.Length)..]);
        }
        return Unseen().Replace(html.ToString(), "");
    }

    public static string Read(string html) => Fold(TemplateFilters.ToWords(html));

    // Liquid's upcase and downcase also map ß and the Turkish i, which .NET leaves alone.
    public static string Fold(string text)
    {
        var folded = new StringBuilder(text.Length);
        foreach (var sign in text)
            if (
                !char.IsWhiteSpace(sign)
                && !char.IsControl(sign)
                && char.GetUnicodeCategory(sign) != UnicodeCategory.NonSpacingMark
            )
                folded.Append(sign is 'ı' or 'İ' ? 'I' : char.ToUpperInvariant(sign));
        return folded.Replace("ß", "SS").ToString();
    }

    [GeneratedRegex(
        @"<(script|template)[\s>].*?(</\1>|\z)|<!--.*?(-->|\z)",
        RegexOptions.Singleline | RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Unseen();
}
