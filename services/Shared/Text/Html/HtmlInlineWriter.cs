using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using AngleSharp.Dom;
using Broadsheet.Contracts;

namespace Broadsheet.Text.Html;

/// <summary>
/// Rewrites the content of a paragraph: text, links, pictures and emphasis, with the allowed attributes only.
/// </summary>
internal sealed partial class HtmlInlineWriter(Uri? page, HtmlStructure structure, Omissions omissions, bool isForId)
{
    private static readonly Dictionary<string, string> InlineTags = new()
    {
        ["A"] = "a",
        ["EM"] = "em",
        ["I"] = "em",
        ["STRONG"] = "strong",
        ["B"] = "strong",
        // Without these marks, deleted text would look like normal text.
        ["S"] = "s",
        ["STRIKE"] = "s",
        ["MARK"] = "mark",
        ["DEL"] = "del",
        ["INS"] = "ins",
        ["RUBY"] = "ruby",
        ["SUB"] = "sub",
        ["SUP"] = "sup",
        ["ABBR"] = "abbr",
        ["ACRONYM"] = "abbr",
        ["CITE"] = "cite",
        ["Q"] = "q",
        ["TIME"] = "time",
        ["CODE"] = "code",
        ["TT"] = "code",
        ["KBD"] = "code",
        ["SAMP"] = "code",
    };

    private static readonly string[] Relations = ["sponsored", "nofollow", "ugc"];

    // Ids of the notes in a text and of their references, by the names that its links use.
    private readonly Dictionary<string, string> noteIds = [];
    private readonly StringBuilder pendingAnchors = new();
    private readonly HashSet<string> writtenNotes = [];
    private bool isInLink;

    /// <summary>Finds the targets of links within the text: notes and their references.</summary>
    public void FindNotes(IElement root)
    {
        var names = new HashSet<string>();
        var targets = new List<string>();
        Collect(root);
        foreach (var name in targets.Where(names.Contains).Distinct())
            noteIds.Add(name, string.Create(CultureInfo.InvariantCulture, $"note-{noteIds.Count + 1}"));

        void Collect(IElement parent)
        {
            var nodes = parent.ChildNodes;
            for (var at = 0; at < nodes.Length; at++)
            {
                if (nodes[at] is not IElement element)
                    continue;
                ReadingBudget.CountStep();
                if (element.LocalName == "a" && GetNoteName(element) is { } target)
                    targets.Add(target);
                if (GetTargetName(element) is { Length: > 0 } name)
                    names.Add(name);
                Collect(element);
            }
        }
    }

    /// <summary>Makes the next text the target of links to this element.</summary>
    public void AddAnchor(IElement element)
    {
        if (TakeNoteId(element) is { } id)
            pendingAnchors.Append(CultureInfo.InvariantCulture, $"<a id=\"{id}\"></a>");
    }

    // Word names its footnotes in the old way. The text behind an article's id must not change, so it leaves them out.
    private string? GetTargetName(IElement element) =>
        element.Id is { Length: > 0 } id ? id
        : isForId || element.LocalName != "a" ? null
        : element.GetAttribute("name");

    private string? TakeNoteId(IElement element) =>
        noteIds.Count > 0
        && GetTargetName(element) is { Length: > 0 } name
        && noteIds.TryGetValue(name, out var id)
        && writtenNotes.Add(id)
            ? id
            : null;

    // The fragment of a link within the page; null for other links.
    private string? GetNoteName(IElement link)
    {
        var address = link.GetAttribute("href")?.Trim();
        if (address is null || address.IndexOf('#') is var mark && mark < 0 || mark == address.Length - 1)
            return null;
        if (
            mark > 0
            && (page is null || WebAddress.Resolve(address[..mark], page) is not { } other || !IsSamePage(other, page))
        )
            return null;
        return Uri.UnescapeDataString(address[(mark + 1)..]);
    }

    private static bool IsSamePage(Uri one, Uri other) =>
        one.GetComponents(UriComponents.HttpRequestUrl, UriFormat.UriEscaped)
        == other.GetComponents(UriComponents.HttpRequestUrl, UriFormat.UriEscaped);

    public void WriteChildren(INode parent, StringBuilder into)
    {
        foreach (var child in parent.ChildNodes)
        {
            ReadingBudget.CountStep();
            var isBlock = isForId ? HtmlTags.BlockTags.Contains(child.NodeName) : HtmlStructure.IsBlock(child);
            if (isBlock)
                WriteSpace(into);
            WriteNode(child, into);
            if (isBlock && !isForId)
                WriteSpace(into);
        }
    }

    public void WriteNode(INode node, StringBuilder into)
    {
        if (node is IText text)
        {
            if (FindLoneAddress(text) is { } address)
                into.Append("<a")
                    .Append(FormatAttribute("href", address))
                    .Append('>')
                    .Append(HtmlCleaner.Escape(text.Data.Trim()))
                    .Append("</a>");
            else if (structure.FindDeletion(text) is { } deletion)
            {
                into.Append('<').Append(deletion).Append('>');
                WriteText(text.Data, into);
                into.Append("</").Append(deletion).Append('>');
            }
            else
                WriteText(text.Data, into);
            return;
        }
        if (node is not IElement element || ElementAppearance.IsHiddenText(element))
            return;
        if (EmbeddedMedium.Tags.Contains(element.NodeName))
        {
            WriteMediumLink(element, into);
            return;
        }
        if (element.LocalName == "noscript")
        {
            // Skips the fallback of the picture before it. If that had no address, the fallback was used for it.
            if (element.PreviousElementSibling is not { LocalName: "img" or "picture" or "figure" })
                foreach (var picture in ImageSource.ReadNoScript(element))
                    WriteImage(picture, into);
            return;
        }
        if (element.LocalName == "math")
        {
            WriteText(FormulaText.Read(element), into);
            return;
        }
        if ((ElementAppearance.FindSign(element) ?? ProtectedMail.Read(element)) is { } shown)
        {
            WriteText(shown, into);
            return;
        }
        if (HtmlTags.SkippedTags.Contains(element.NodeName))
            return;
        if (element.LocalName != "a")
            AddAnchor(element);
        if (element.LocalName == "br")
        {
            TrimEnd(into);
            into.Append("<br>");
        }
        else if (element.LocalName == "img")
            WriteImage(element, into);
        else if (InlineTags.TryGetValue(element.NodeName, out var name))
            WriteElement(element, name, into);
        else if (element.LocalName == "rt")
            WriteReading(element, into);
        else if (element.LocalName == "rp")
            return;
        else if (ElementAppearance.FindTag(element) is { } styled)
            WriteElement(element, styled, into);
        else
            WriteChildren(element, into);
    }

    // A paragraph that is only an address. In other systems that is how one embeds a film or a post.
    private string? FindLoneAddress(IText text) =>
        !isInLink
        && text.Parent is IElement { LocalName: "p", ChildNodes.Length: 1 }
        && text.Data.Trim() is var line
        && line.StartsWith("http", StringComparison.OrdinalIgnoreCase)
        && line.Contains("://", StringComparison.Ordinal)
        && !line.Any(char.IsWhiteSpace)
            ? WebAddress.ResolveToText(line)
            : null;

    // The brackets separate a reading from its word where ruby elements are lost, as in feed readers and in search.
    private void WriteReading(IElement reading, StringBuilder into)
    {
        var text = new StringBuilder();
        WriteChildren(reading, text);
        if (ToTrimmedHtml(text) is { Length: > 0 } content)
            into.Append("<rp>(</rp><rt>").Append(content).Append("</rt><rp>)</rp>");
    }

    /// <summary>Writes a link in place of a player, a frame or a post.</summary>
    public void WriteMediumLink(IElement element, StringBuilder into)
    {
        if (isInLink || EmbeddedMedium.Read(element, page) is not { } medium)
        {
            omissions.AddMedium(element, EmbeddedMedium.FindWrittenAddress(element), isInLink);
            return;
        }
        WriteSpace(into);
        into.Append("<a")
            .Append(FormatAttribute("href", medium.Address))
            .Append(">▶ ")
            .Append(HtmlCleaner.Escape(medium.Title))
            .Append("</a> ");
    }

    private void WriteElement(IElement element, string name, StringBuilder into)
    {
        var attributes = name switch
        {
            "a" => LinkAttribute(element),
            "q" => AddressAttribute(element, "cite"),
            "abbr" => FormatAttribute("title", PlainText.ToLine(element.GetAttribute("title"), 200)),
            "time" => FormatAttribute(
                "datetime",
                element.GetAttribute("datetime") is { Length: <= 40 } time && Time().IsMatch(time) ? time : null
            ),
            _ => "",
        };
        // A link without an address becomes text.
        if (name == "a" && (attributes.Length == 0 || isInLink))
        {
            AddAnchor(element);
            WriteChildren(element, into);
            return;
        }
        if (name == "a")
        {
            into.Append(pendingAnchors);
            pendingAnchors.Clear();
            if (TakeNoteId(element) is { } id)
                attributes += FormatAttribute("id", id);
            attributes += RelationAttribute(element);
        }
        // A deleted word and its replacement need a space between them.
        else if (name is "s" or "del" or "ins" && EndsWithRevision(into))
            into.Append(' ');
        var isAfterSpace = into.Length == 0 || into[^1] == ' ';
        // A placeholder stands for the text before the element, because a space at the start of a run is dropped.
        var content = new StringBuilder(
            !isForId ? "_"
            : isAfterSpace ? " "
            : ""
        );
        var before = content.Length;
        (var wasInLink, isInLink) = (isInLink, isInLink || name == "a");
        WriteChildren(element, content);
        isInLink = wasInLink;
        var inner = content.ToString(before, content.Length - before);
        if (!isForId && inner.StartsWith(' '))
        {
            WriteSpace(into);
            inner = inner[1..];
        }
        if (string.IsNullOrWhiteSpace(inner) || inner == "<br>")
        {
            into.Append(!isAfterSpace || (inner == "<br>" && !isForId) ? inner : "");
            return;
        }
        into.Append('<')
            .Append(name)
            .Append(attributes)
            .Append(DirectionAndLanguage(element))
            .Append('>')
            .Append(inner)
            .Append("</")
            .Append(name)
            .Append('>');
    }

    /// <summary>Whether a picture without <c>alt</c> gets none, so that an empty one means "decorative".</summary>
    public bool KeepsMissingAlt { get; set; }

    /// <summary>Writes a picture of a figure, within the link that is around it or around the figure.</summary>
    public void WriteLinkedImage(IElement image, StringBuilder into)
    {
        var link = image.ParentElement;
        while (link is not (null or { LocalName: "a" }))
            link = link.ParentElement;
        var picture = new StringBuilder();
        WriteImage(image, picture);
        if (picture.Length > 0 && link is not null && LinkAttribute(link) is { Length: > 0 } address)
            into.Append("<a")
                .Append(address)
                .Append(RelationAttribute(link))
                .Append('>')
                .Append(picture)
                .Append("</a>");
        else
            into.Append(picture);
    }

    public void WriteImage(IElement image, StringBuilder into)
    {
        var address = WebAddress.ResolveToText(ImageSource.FindAddress(image), page);
        var width = Pixels(image, "width");
        var height = Pixels(image, "height");
        if (address is null)
            omissions.AddPicture(image);
        // Pictures of one pixel are counters.
        if (address is null || width is <= 2 || height is <= 2)
            return;
        into.Append("<img").Append(FormatAttribute("src", address));
        if (!KeepsMissingAlt || image.HasAttribute("alt"))
            into.Append(" alt=\"")
                .Append(HtmlCleaner.Escape(PlainText.ToLine(image.GetAttribute("alt"), 500) ?? ""))
                .Append('"');
        if (width is not null && height is not null)
            into.Append(CultureInfo.InvariantCulture, $" width=\"{width}\" height=\"{height}\"");
        into.Append('>');
    }

    // As in HTML, a run of white space is one space. No-break spaces are kept, because they belong to the typography.
    private void WriteText(string data, StringBuilder into)
    {
        if (pendingAnchors.Length > 0 && !isInLink && !string.IsNullOrWhiteSpace(data))
        {
            into.Append(pendingAnchors);
            pendingAnchors.Clear();
        }
        foreach (var letter in PlainText.Clean(data))
        {
            if (letter is ' ' or '\t' or '\n' or '\r' or '\f')
                WriteSpace(into);
            else
                _ = letter switch
                {
                    '&' => into.Append("&amp;"),
                    '<' => into.Append("&lt;"),
                    '>' => into.Append("&gt;"),
                    _ => into.Append(letter),
                };
        }
    }

    private static void WriteSpace(StringBuilder into)
    {
        if (into.Length > 0 && into[^1] != ' ' && !EndsWithBreak(into))
            into.Append(' ');
    }

    public static string ToTrimmedHtml(StringBuilder run)
    {
        var text = run.ToString();
        while (true)
        {
            var trimmed = text.Trim(' ', '\u00A0', '\u200B', '\u2060');
            if (trimmed.StartsWith("<br>", StringComparison.Ordinal))
                trimmed = trimmed[4..];
            if (trimmed.EndsWith("<br>", StringComparison.Ordinal))
                trimmed = trimmed[..^4];
            if (trimmed.Length == text.Length)
                return text;
            text = trimmed;
        }
    }

    private static void TrimEnd(StringBuilder text)
    {
        while (text.Length > 0 && text[^1] == ' ')
            text.Length--;
    }

    public static bool EndsWithBreak(StringBuilder text) =>
        text.Length >= 4 && text[^1] == '>' && text.ToString(text.Length - 4, 4) == "<br>";

    private static bool EndsWithRevision(StringBuilder text) =>
        text.Length >= 6
        && text[^1] == '>'
        && text.ToString(text.Length - 6, 6) is var end
        && (end is "</del>" or "</ins>" || end.EndsWith("</s>", StringComparison.Ordinal));

    // Search engines penalise a site for paid links without these marks.
    private string RelationAttribute(IElement link) =>
        !isForId
        && link.GetAttribute("rel")?.ToLowerInvariant().Split([' ', ',', '\t', '\n']) is { } given
        && Relations.Intersect(given).ToList() is [_, ..] kept
            ? FormatAttribute("rel", string.Join(' ', kept))
            : "";

    // Links between a text and its notes are kept.
    private string LinkAttribute(IElement link) =>
        GetNoteName(link) is { } name && noteIds.TryGetValue(name, out var id)
            ? FormatAttribute("href", "#" + id)
            : AddressAttribute(link, "href");

    public string AddressAttribute(IElement element, string name)
    {
        var value = element.GetAttribute(name)?.Trim();
        if (name == "href" && value is not null && MailAddress().IsMatch(value))
            return FormatAttribute(name, value);
        if (name == "href" && value is not null && PhoneNumber().IsMatch(value))
            return FormatAttribute(name, value.Replace(" ", "", StringComparison.Ordinal));
        // The target of other links within the source's page is missing here.
        return value is null or "" || value[0] == '#' || ProtectedMail.IsLink(value)
            ? ""
            : FormatAttribute(name, WebAddress.ResolveToText(value, page));
    }

    public static string DirectionAndLanguage(IElement element)
    {
        var direction = element.GetAttribute("dir")?.ToLowerInvariant() is "rtl" or "ltr" or "auto"
            ? FormatAttribute("dir", element.GetAttribute("dir")!.ToLowerInvariant())
            : "";
        return direction + FormatAttribute("lang", LanguageTags.ToCanonical(element.GetAttribute("lang")));
    }

    public static string NumberAttribute(IElement element, string name, int least, int most) =>
        int.TryParse(
            element.GetAttribute(name),
            NumberStyles.AllowLeadingSign,
            CultureInfo.InvariantCulture,
            out var number
        )
        && number >= least
        && number <= most
            ? string.Create(CultureInfo.InvariantCulture, $" {name}=\"{number}\"")
            : "";

    private static int? Pixels(IElement element, string name) =>
        int.TryParse(
            element.GetAttribute(name)?.Replace("px", "", StringComparison.OrdinalIgnoreCase),
            NumberStyles.None,
            CultureInfo.InvariantCulture,
            out var pixels
        ) && pixels is >= 0 and <= 20_000
            ? pixels
            : null;

    private static string FormatAttribute(string name, string? value) =>
        value is null ? "" : $" {name}=\"{HtmlCleaner.Escape(value)}\"";

    [GeneratedRegex(@"^mailto:[\w.+%-]+@[\w.-]+$", RegexOptions.IgnoreCase, RegexTimeout.Milliseconds)]
    private static partial Regex MailAddress();

    [GeneratedRegex(@"^tel:\+?[0-9 ().-]{3,30}$", RegexOptions.IgnoreCase, RegexTimeout.Milliseconds)]
    private static partial Regex PhoneNumber();

    [GeneratedRegex(@"^[0-9TtZzWwPp:.+ -]+$", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Time();
}
