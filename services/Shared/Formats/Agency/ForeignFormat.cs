using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Formats.Agency;

/// <summary>
/// Recognises documents in unsupported formats, and says what to send instead. They are never read as a saved page.
/// </summary>
internal static partial class ForeignFormat
{
    private const int UnsupportedMediaType = 415;
    private const int MaxLines = 60;
    private const int MinLines = 3;
    private const int MaxLineLength = 2_000;
    private const int MinSentenceWords = 4;

    private const string SendText =
        "If it may be published now, send its text itself, as plain text with the headline above it, or as HTML.";

    private const string SendPicture =
        "Send a picture to /api/media, or lay it beside the article that names it; an article needs a text.";

    private const string Link = "a link to a page";
    private const string SavePage = "Save the page itself, as HTML, and send that.";
    private const string Subtitles = "a file of subtitles";
    private const string Markdown = "a text in Markdown";
    private const string SendHtml = "Send it as HTML, which programs for Markdown write.";

    private static readonly (string[] Starts, string Name, string Remedy)[] TextStarts =
    [
        (["BEGIN:VCALENDAR"], "a calendar (iCalendar)", SendText),
        (["BEGIN:VCARD"], "an address card (vCard)", SendText),
        (["WEBVTT"], Subtitles, SendText),
        (["-----BEGIN "], "a key or certificate", SendText),
        (["#!/", "<?php", "#include ", "diff --git ", "--- a/"], "source code", SendText),
        ([@"\document"], "a text in TeX", SendText),
        (["HTTP/1.0 ", "HTTP/1.1 ", "HTTP/2 200"], "a copied response of a web server", SendText),
        (["[InternetShortcut]", "[Desktop Entry]"], Link, SavePage),
        (["# ", "## ", "### "], Markdown, SendHtml),
    ];

    // First bytes of binary files.
    private static readonly (byte[] Start, string Name, string Remedy)[] Signatures =
    [
        ([.. "%PDF"u8], "a PDF file", SendText),
        ([.. "{\\rtf"u8], "a text in RTF", SendText),
        ([.. "%!PS"u8], "a PostScript file", SendText),
        ([0xD0, 0xCF, 0x11, 0xE0], "a document of an old Office program", SendText),
        ([0xFF, 0xD8, 0xFF], "a picture (JPEG)", SendPicture),
        ([0x89, (byte)'P', (byte)'N', (byte)'G'], "a picture (PNG)", SendPicture),
        ([.. "GIF8"u8], "a picture (GIF)", SendPicture),
        ([(byte)'I', (byte)'I', 0x2A, 0], "a picture (TIFF)", SendPicture),
        ([(byte)'M', (byte)'M', 0, 0x2A], "a picture (TIFF)", SendPicture),
        ([.. "RIFF"u8], "a picture, sound or film", SendPicture),
        ([.. "ID3"u8], "a sound file", SendText),
        ([.. "OggS"u8], "a sound or film", SendText),
        ([.. "fLaC"u8], "a sound file", SendText),
        ([0x1A, 0x45, 0xDF, 0xA3], "a film", SendText),
        ([0x1F, 0x8B], "a compressed file (gzip)", "Unpack it and send what is in it."),
        ([.. "7z"u8, 0xBC, 0xAF], "an archive (7z)", "Unpack it and send the files in it."),
        ([.. "Rar!"u8], "an archive (RAR)", "Unpack it and send the files in it."),
        ([0xFD, .. "7zXZ"u8], "a compressed file (xz)", "Unpack it and send what is in it."),
        ([.. "bplist"u8], "a page that Safari saved as a web archive", "Save it as page source (HTML), and send that."),
        ([.. "SQLite format 3"u8], "a database", SendText),
        ([0x7F, .. "ELF"u8], "a program", SendText),
    ];

    // Formats that are ZIP archives, by the names of the files in them.
    private static readonly (byte[] Name, string Kind)[] Packages =
    [
        ([.. "word/document"u8], "a Word document (DOCX)"),
        ([.. "xl/workbook"u8], "a spreadsheet (XLSX)"),
        ([.. "ppt/presentation"u8], "a presentation (PPTX)"),
        ([.. "application/epub+zip"u8], "an e-book (EPUB)"),
        ([.. "application/vnd.oasis.opendocument"u8], "an OpenDocument file"),
    ];

    // Root elements of well-known XML formats.
    private static readonly Dictionary<string, string> XmlNames = new(StringComparer.OrdinalIgnoreCase)
    {
        ["urlset"] = "a sitemap, which only lists addresses. Add the site's feed as a source instead.",
        ["sitemapindex"] = "a sitemap, which only lists addresses. Add the site's feed as a source instead.",
        ["opml"] = "a list of feeds (OPML). Add its feeds as sources instead.",
        ["svg"] = "a drawing (SVG). Send a picture in JPEG, PNG, WebP or AVIF to /api/media.",
        ["sports-content"] = "SportsML, which holds results and no text. Send the report as NewsML-G2, ninjs or NITF.",
        ["plist"] = "a property list. " + SendText,
        ["kml"] = "a map (KML). " + SendText,
        ["xmpmeta"] = "a picture's metadata. " + SendPicture,
    };

    /// <summary>Describes a binary file; null if it may be text.</summary>
    public static Problem? FindBinary(ReadOnlySpan<byte> content)
    {
        if (content.StartsWith("PK\u0003\u0004"u8))
        {
            foreach (var (name, kind) in Packages)
                if (content.IndexOf(name) >= 0)
                    return Create(kind, SendText);
            return Create("an archive (ZIP)", "Unpack it and send the files in it.");
        }
        // A headline may begin with "RIFF" or "ID3" too, but no text has a zero byte.
        var hasZero = content[..Math.Min(content.Length, 64)].Contains((byte)0);
        foreach (var (start, name, remedy) in Signatures)
            if (content.StartsWith(start) && (hasZero || start is not [(byte)'R' or (byte)'I', ..]))
                return Create(name, remedy);
        // ISO base media format: AVIF, HEIC, MP4 and others.
        return content.Length > 12 && hasZero && content[4..8].SequenceEqual("ftyp"u8)
            ? Create("a picture or film", SendPicture)
            : null;
    }

    /// <summary>Describes XML of a known kind that holds no article; null if the root is unknown.</summary>
    public static Problem? FindXml(string root) =>
        XmlNames.TryGetValue(root, out var name) ? new Problem($"The document is {name}") : null;

    /// <summary>
    /// Describes a text that is no article, such as a table, a log or source code; null if it may be one.
    /// </summary>
    public static Problem? FindText(string text)
    {
        var start = text.AsSpan().TrimStart().TrimStart('\uFEFF');
        var head = start[..Math.Min(start.Length, 200_000)].ToString();
        foreach (var (starts, name, remedy) in TextStarts)
            if (starts.Any(first => head.StartsWith(first, StringComparison.Ordinal)))
                return Create(name, remedy);
        var lines = head.ReplaceLineEndings("\n")
            .Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
            .Take(MaxLines)
            .Select(line => line.Length > MaxLineLength ? line[..MaxLineLength] : line)
            .ToList();
        return lines switch
        {
            [var link] when !link.Contains(' ') && link.Split("://") is ["http" or "https", _, ..] => Create(
                Link,
                SavePage
            ),
            [['-', '-', ..], var field, ..] when field.Contains("form-data", StringComparison.Ordinal) => Create(
                "a web form (multipart/form-data)",
                "Send the file itself as the body of the request."
            ),
            ["1", var times, ..] when times.Contains(" --> ", StringComparison.Ordinal) => Create(Subtitles, SendText),
            ["---", var field, ..] when SettingLine().IsMatch(field) && lines.LastIndexOf("---") > 0 => Create(
                Markdown,
                SendHtml
            ),
            [_, ..] when EmailText.MeasureHeader(lines, 0) > 0 => Create(
                "an e-mail as its program shows it",
                "Save the message as an .eml file, and send that."
            ),
            { Count: < MinLines } => null,
            _ when IsTable(lines) => Create(
                "a table (CSV)",
                "Send its articles as JSON lines, one object with headline and body a line."
            ),
            // Sentences make it prose, whatever else its lines resemble.
            _ when IsMostly(lines, IsSentence, 0.25) => null,
            _ when IsMostly(lines, LogLine().IsMatch, 0.6) => Create("a log file", SendText),
            _ when IsMostly(lines, SettingLine().IsMatch, 0.8) => Create("a settings file", SendText),
            _ when IsMostly(lines, CodeLine().IsMatch, 0.6) => Create("source code", SendText),
            _ => null,
        };
    }

    private static Problem Create(string name, string remedy) =>
        new($"The document is {name}, which is not read. {remedy}", UnsupportedMediaType);

    private static bool IsMostly(List<string> lines, Func<string, bool> test, double share) =>
        lines.Count(test) >= Math.Ceiling(lines.Count * share);

    private static bool IsSentence(string line) =>
        line[^1] is '。' || line[^1] is '.' or '!' or '?' or '”' && line.Split(' ').Length >= MinSentenceWords;

    // The first line is a row of names, and the second has as many fields.
    // Prose has a space or a digit behind its commas.
    private static bool IsTable(List<string> lines) =>
        "\t;,|".Any(separator =>
            lines[0].Split(separator) is var names
            && names.Length >= (separator == '\t' ? 2 : 3)
            && names.All(name => name is [not (' ' or >= '0' and <= '9'), ..] and { Length: <= 40 })
            && lines[1].Split(separator).Length >= names.Length
            && lines[1].Split(separator)[1] is not [' ', ..]
        );

    [GeneratedRegex(
        @"^(?:.{0,50}\d\d:\d\d:\d\d|\[?(?:INFO|WARN|WARNING|ERROR|DEBUG)\b|at [\w.$<>]+\()",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex LogLine();

    [GeneratedRegex(
        @"[{}]$|^\P{Lu}.*;$|\w\(.*\)[:;]?$|^(?://|/\*|import [\w.]+$|\S+ = )",
        RegexOptions.NonBacktracking,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex CodeLine();

    // "NAME=value", "name: value", "[section]". A label in prose begins with a capital.
    [GeneratedRegex(@"^(?:[#;]|\[[\w .:-]+\]$|[\w.-]+ ?=|[a-z][\w.-]*:)", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex SettingLine();
}
