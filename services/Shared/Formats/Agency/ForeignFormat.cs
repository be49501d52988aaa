using System.Text;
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

    private const string SendText =
        "Send the article's text itself, as plain text with the headline above it, or as HTML.";

    private const string SendPicture =
        "Send a picture to /api/media, or lay it beside the article that names it; an article needs a text.";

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
        foreach (var (start, name, remedy) in Signatures)
            if (content.StartsWith(start))
                return Create(name, remedy);
        // ISO base media format: AVIF, HEIC, MP4 and others.
        return content.Length > 12 && content[4..8].SequenceEqual("ftyp"u8)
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
        foreach (var (pattern, name, remedy) in TextStarts)
            if (pattern.IsMatch(head))
                return Create(name, remedy);
        var lines = head.ReplaceLineEndings("\n")
            .Split('\n')
            .Where(line => !string.IsNullOrWhiteSpace(line))
            .Take(MaxLines)
            .Select(line => line.Length > MaxLineLength ? line[..MaxLineLength] : line)
            .ToList();
        if (lines.Count < MinLines)
            return null;
        return IsTable(lines)
                ? Create("a table (CSV)", "Send its articles as JSON lines, one object with headline and body a line.")
            : IsMostly(lines, LogLine(), 0.6) ? Create("a log file", SendText)
            : IsMostly(lines, SettingLine(), 0.8) ? Create("a settings file", SendText)
            : IsMostly(lines, CodeLine(), 0.5) ? Create("source code", SendText)
            : null;
    }

    private static readonly (Regex Pattern, string Name, string Remedy)[] TextStarts =
    [
        (Calendar(), "a calendar (iCalendar)", SendText),
        (Contact(), "an address card (vCard)", SendText),
        (Subtitles(), "a file of subtitles", SendText),
        (Certificate(), "a key or certificate", SendText),
        (Patch(), "a patch for source code", SendText),
        (Script(), "source code", SendText),
        (Tex(), "a text in TeX", SendText),
        (HttpAnswer(), "a copied answer of a web server", SendText),
        (CopiedMail(), "an e-mail as its program shows it", "Save the message as an .eml file, and send that."),
        (WebForm(), "a web form (multipart/form-data)", "Send the file itself as the body of the request."),
        (Shortcut(), "a link to a page", "Save the page itself, as HTML, and send that."),
        (Markdown(), "a text in Markdown", "Send it as HTML, which programs for Markdown write."),
    ];

    private static Problem Create(string name, string remedy) =>
        new($"The document is {name}, which is not read. {remedy}", UnsupportedMediaType);

    private static bool IsMostly(List<string> lines, Regex pattern, double share) =>
        lines.Count(line => pattern.IsMatch(line)) >= Math.Ceiling(lines.Count * share);

    // Each line has as many fields as the first, and the first is a row of short names.
    private static bool IsTable(List<string> lines)
    {
        foreach (var separator in new[] { '\t', ';', ',', '|' })
        {
            var fields = SplitFields(lines[0], separator);
            if (
                fields.Count < (separator == '\t' ? 2 : 3)
                || !fields.TrueForAll(field => field.Length is > 0 and <= 40 && !field.TrimEnd('"').EndsWith('.'))
            )
                continue;
            var equal = lines.Count(line => SplitFields(line, separator).Count == fields.Count);
            // Fields may hold line ends, so that later lines have fewer.
            var isHeader =
                fields.TrueForAll(field => ColumnName().IsMatch(field))
                && SplitFields(lines[1], separator).Count == fields.Count;
            if (equal >= Math.Ceiling(lines.Count * 0.9) || isHeader)
                return true;
        }
        return false;
    }

    private static List<string> SplitFields(string line, char separator)
    {
        var (fields, field, quoted) = (new List<string>(), new StringBuilder(), false);
        foreach (var letter in line)
        {
            quoted ^= letter == '"';
            if (letter == separator && !quoted)
            {
                fields.Add(field.ToString().Trim());
                field.Clear();
            }
            else
                field.Append(letter);
        }
        fields.Add(field.ToString().Trim());
        return fields;
    }

    [GeneratedRegex(@"\A""?[a-z][a-z0-9_]{0,30}""?\z", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex ColumnName();

    [GeneratedRegex(
        @"\A--\S{1,100}\s{1,2}Content-Disposition:\s?form-data",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex WebForm();

    [GeneratedRegex(
        @"\A(?:\[InternetShortcut\]|\[Desktop Entry\]|https?://\S{1,2000}\s*\z)",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Shortcut();

    // Mail programs translate the names of the fields. The subject and the sender are among the first.
    [GeneratedRegex(
        @"\A(?=(?:.{0,500}\n){0,6}(?:betreff|objet|sujet|asunto|assunto|oggetto|onderwerp|ämne|emne|aihe|temat|konu"
            + @"|тема|主题|件名|제목|الموضوع|موضوع|נושא)\s?[:：])(?:[\p{L} ]{1,20}[:：].{0,500}\n){0,3}"
            + @"(?:von|de|da|van|från|fra|lähettäjä|od|kimden|от|发件人|差出人|보낸\s?사람|من|از|מאת)\s?[:：]",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex CopiedMail();

    // A heading, or the metadata that programs for websites put above the text.
    [GeneratedRegex(
        @"\A(?:#{1,3}\s\S|---\r?\n[a-z_]{2,30}:\s[\s\S]{1,5000}?\n---\s*\n)",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Markdown();

    [GeneratedRegex(@"\ABEGIN:VCALENDAR", RegexOptions.IgnoreCase, RegexTimeout.Milliseconds)]
    private static partial Regex Calendar();

    [GeneratedRegex(@"\ABEGIN:VCARD", RegexOptions.IgnoreCase, RegexTimeout.Milliseconds)]
    private static partial Regex Contact();

    [GeneratedRegex(@"\A(?:WEBVTT\b|\d{1,4}\s+\d\d:\d\d:\d\d,\d{3} -->)", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Subtitles();

    [GeneratedRegex(@"\A-----BEGIN [A-Z ]+-----", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Certificate();

    [GeneratedRegex(@"\A(?:diff --git |--- a/|Index: \S+\n=)", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Patch();

    [GeneratedRegex(
        @"\A(?:#!/|<\?php\b|<%@|""use strict""|#include\s*[<""])",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Script();

    [GeneratedRegex(@"\A\\(?:documentclass|documentstyle|input)\b", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Tex();

    [GeneratedRegex(@"\AHTTP/\d(?:\.\d)? \d{3}\b", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex HttpAnswer();

    [GeneratedRegex(
        @"^\s*(?:\[?\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:\d\d:\d\d"
            + @"|(?:[A-Z][a-z]{2} )?[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d |\d{1,3}(?:\.\d{1,3}){3} - |\[?(?:INFO"
            + @"|WARN(?:ING)?|ERROR|DEBUG|TRACE|FATAL|info|warn|error|debug)\b[\]:| ]|\[?\d\d:\d\d:\d\d[.,]\d{3}"
            + @"|(?<=\s)at [\w.$<>]+\()",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex LogLine();

    [GeneratedRegex(
        @"^\s*(?:[{}()\]]+[;,)]*$|(?:import|from|#include|using|package|namespace|def|class|function|func|fn"
            + @"|const|let|var|public|private|protected|static|return|if|for|while|else|elif|try|except|end|module"
            + @"|require|struct|enum|interface|SELECT|INSERT INTO|CREATE TABLE|UPDATE|DELETE FROM|DROP"
            + @"|ALTER)\b.*[;:{(=)]\s*$|.*[;{}]\s*(?://.*)?$|(?://|/\*|\*/|<!--)|(?:import"
            + @"|from)\s[\w.]+(?:\simport\s[\w.*, ]+)?$|[\w.\[\]""']+\s=\s\S.*$|[\w.]+\([^)]*\);?$)",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex CodeLine();

    // "name = value", "name: value", "[section]"
    [GeneratedRegex(
        @"^\s*(?:[#;].*|\[[\w .:-]+\]|---|-\s+[\w.-]+:?.{0,80}|[\w.""-]{1,60}\s?[=:](?:\s?\S.{0,120})?)$",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex SettingLine();
}
