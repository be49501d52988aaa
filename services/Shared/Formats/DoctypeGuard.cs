using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Text;

namespace Broadsheet.Formats;

/// <summary>
/// Checks document types, so that attacks are refused with a reason. Entities are never expanded, and no external file
/// is fetched. A feed with a few harmless entities is read with their names as text.
/// </summary>
internal sealed partial class DoctypeGuard
{
    // Longer entities are attacks that repeat them (quadratic blow-up).
    private const int MaxEntityLength = 2_000;
    private const int MaxEntities = 2_000;
    private const int MaxExternalEntities = 20;

    // Length limit of everything between the beginning and the root element.
    private int entities;
    private int external;

    /// <summary>The reason to refuse a document because of its document type; null if there is none.</summary>
    /// <param name="declared">The document type, from its beginning to its end.</param>
    /// <param name="rest">The rest of the document.</param>
    public Problem? FindThreat(ReadOnlySpan<char> declared, string rest)
    {
        if (!declared.Contains("<!ENTITY", StringComparison.OrdinalIgnoreCase))
            return null;
        foreach (Match entity in Entity().Matches(declared.ToString()))
        {
            if (++entities > MaxEntities || (entity.Groups["external"].Success && ++external > MaxExternalEntities))
                return new Problem(
                    $"The document type declares more than {MaxEntities:N0} entities, or more than {MaxExternalEntities} from elsewhere. Send the document without it."
                );
            var (name, value) = (entity.Groups["name"].Value, entity.Groups["value"].Value);
            if (value.Length > MaxEntityLength || Inner().IsMatch(value))
                return new Problem(
                    $"The document declares entities that expand into others or into long texts ({PlainText.Truncate(name, 40)}), as XML bombs do. Send it without a document type."
                );
            if (
                entity.Groups["external"].Success
                && !entity.Groups["parameter"].Success
                && rest.Contains($"&{name};", StringComparison.Ordinal)
            )
                return new Problem(
                    $"The document takes text from elsewhere (the external entity {PlainText.Truncate(name, 40)}), which is not fetched. Send it with that text in place."
                );
        }
        return null;
    }

    [GeneratedRegex(
        @"<!ENTITY\s{1,100}(?<parameter>%\s{0,100})?(?<name>[^\s%>""']{1,200})\s{1,100}(?:(?<external>SYSTEM"
            + @"|PUBLIC)\b|""(?<value>[^""]*)""|'(?<value>[^']*)')",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Entity();

    // Finds references to other entities, except to the predefined ones, and declarations within declarations.
    [GeneratedRegex(
        @"&(?!(?:amp|lt|gt|quot|apos|nbsp|#x?[0-9a-f]{1,7});)[\w.:-]+;|%[\w.:-]+;|&#(?:37|x25);|<!ENTITY",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Inner();
}
