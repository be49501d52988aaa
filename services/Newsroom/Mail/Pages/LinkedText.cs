using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Newsroom.Mail.Pages;

/// <summary>Finds the web links in plain text, as a mail program does.</summary>
internal static partial class LinkedText
{
    /// <summary>The whole text in parts, in order.</summary>
    public static IEnumerable<(string Text, bool IsLink)> Split(string text) =>
        Link().Split(text).Select((part, at) => (part, at % 2 == 1));

    // The last sign is no punctuation, which belongs to the sentence.
    [GeneratedRegex("""(https?://[^\s<>"]{0,2000}[\w/=-])""", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Link();
}
