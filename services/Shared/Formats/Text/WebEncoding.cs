using System.Buffers;
using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using UtfUnknown;

namespace Broadsheet.Formats.Text;

/// <summary>Encodings by the names that documents on the web give them, and texts that give none.</summary>
internal static partial class WebEncoding
{
    private const int DetectionSample = 20_000;

    // Last letter of the alphabets that derive from Latin (Unicode block Latin Extended-B).
    private const int LastLatin = 0x24F;

    // A text may quote a few such letters.
    private const int MinLettersOfDoubleEncoding = 3;

    private static readonly Encoding StrictUtf8 = new UTF8Encoding(false, throwOnInvalidBytes: true);
    private static readonly Encoding StrictWestern;

    static WebEncoding()
    {
        Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);
        Western = Encoding.GetEncoding(1252);
        StrictWestern = Encoding.GetEncoding(
            1252,
            EncoderFallback.ExceptionFallback,
            DecoderFallback.ExceptionFallback
        );
    }

    /// <summary>Windows-1252, in which documents without a known encoding are read.</summary>
    public static Encoding Western { get; }

    /// <summary>
    /// The encoding with a label (WHATWG Encoding, section 4.2), also in the spellings that the standard lacks; null if
    /// it is unknown.
    /// </summary>
    public static Encoding? Find(string label)
    {
        var name = label.ToLowerInvariant();
        if (CodePage().Match(name) is { Success: true } page)
            name = "windows-" + page.Groups["number"].Value;
        name = name switch
        {
            "iso-8859-1" or "iso8859-1" or "latin1" or "latin-1" or "us-ascii" or "ascii" => "windows-1252",
            "iso-8859-9" or "latin5" => "windows-1254",
            "gb2312" or "gbk" or "x-gbk" => "gb18030",
            "utf8" or "unicode-1-1-utf-8" => "utf-8",
            "x-sjis" or "sjis" or "ms_kanji" or "windows-31j" => "shift_jis",
            "ks_c_5601-1987" or "ksc5601" or "windows-949" => "euc-kr",
            "utf-16" => "utf-16le",
            _ => name,
        };
        try
        {
            return name is "utf-7" or "utf-32" ? null : Encoding.GetEncoding(name);
        }
        catch (ArgumentException)
        {
            return null;
        }
    }

    /// <summary>
    /// The text of a document that is not valid UTF-8, and names no other encoding than the default of programs. Feeds
    /// of several sites are mixed of UTF-8 and Windows-1252.
    /// </summary>
    public static string DecodeUndeclared(ReadOnlySpan<byte> bytes)
    {
        var (letters, wide, strays) = (0, 0, 0);
        for (var rest = bytes; !rest.IsEmpty; )
        {
            var ascii = rest.IndexOfAnyExceptInRange((byte)0, (byte)127);
            if (ascii < 0)
                break;
            var status = Rune.DecodeFromUtf8(rest[ascii..], out var letter, out var length);
            letters += status == OperationStatus.Done ? 1 : 0;
            wide += status == OperationStatus.Done && letter.Value is > LastLatin and (< 0x2000 or > 0x20FF) ? 1 : 0;
            strays += status == OperationStatus.Done ? 0 : 1;
            rest = rest[(ascii + length)..];
        }
        return letters < strays && Detect(bytes) is { } encoding && !encoding.Equals(Western)
            ? encoding.GetString(bytes)
            : DecodeMixed(bytes, isLatin: 2 * wide <= letters);
    }

    /// <summary>The encoding in which the bytes are a text of some language; null if none is likely.</summary>
    public static Encoding? Detect(ReadOnlySpan<byte> bytes)
    {
        // The letters of a feed may begin after a long head of markup.
        var start = Math.Max(0, bytes.IndexOfAnyExceptInRange((byte)0, (byte)127));
        var sample = bytes[start..Math.Min(bytes.Length, start + DetectionSample)].ToArray();
        // Documents on the web are in none of the encodings of DOS.
        var found = CharsetDetector
            .DetectFromBytes(sample)
            .Details.FirstOrDefault(likely => !likely.EncodingName.StartsWith("ibm", StringComparison.Ordinal));
        return found is null ? null : Find(found.EncodingName);
    }

    // Bytes that are not UTF-8 are letters of Windows-1252, or the rest of a letter that was cut.
    internal static string DecodeMixed(ReadOnlySpan<byte> bytes, bool isLatin)
    {
        var text = new StringBuilder(bytes.Length);
        while (!bytes.IsEmpty)
        {
            var ascii = bytes.IndexOfAnyExceptInRange((byte)0, (byte)127);
            if (ascii < 0)
                ascii = bytes.Length;
            text.Append(Encoding.ASCII.GetString(bytes[..ascii]));
            bytes = bytes[ascii..];
            if (bytes.IsEmpty)
                break;
            var status = Rune.DecodeFromUtf8(bytes, out var letter, out var length);
            // "Ã" and "Â" begin the letters of Western languages in UTF-8.
            var isCut =
                length > 1
                || !isLatin
                || bytes[0] is 0xC2 or 0xC3 && (bytes.Length == 1 || !char.IsAsciiLetter((char)bytes[1]));
            text.Append(
                status == OperationStatus.Done || isCut ? letter.ToString() : Western.GetString(bytes[..length])
            );
            bytes = bytes[length..];
        }
        return text.ToString();
    }

    /// <summary>
    /// Repairs a text that a program encoded as UTF-8 twice, so that it reads "CafÃ©"; null if it is no such text.
    /// </summary>
    public static string? DecodeTwice(string text)
    {
        // A letter beyond ASCII has at least two bytes in UTF-8, so it became at least two such characters. Other texts
        // rarely have such a pair first.
        var first = text.AsSpan().IndexOfAnyExceptInRange('\0', '\u007f');
        if (
            first < 0
            || first + 1 == text.Length
            || text[first] is < '\u00c2' or > '\u00f4'
            || text[first + 1] < '\u0080'
        )
            return null;
        try
        {
            var decoded = StrictUtf8.GetString(StrictWestern.GetBytes(text));
            return decoded.Count(letter => letter > '\u007f') >= MinLettersOfDoubleEncoding ? decoded : null;
        }
        catch (ArgumentException)
        {
            // A letter that Windows-1252 lacks, or bytes that are not UTF-8.
            return null;
        }
    }

    [GeneratedRegex(@"^(?:x-)?(?:cp|win|windows)[-_]?(?<number>125\d)$", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex CodePage();
}
