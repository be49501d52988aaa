using System.Globalization;
using System.Text;
using System.Text.Unicode;

namespace Broadsheet.Hosting.Disk;

/// <summary>Reads text files that people write, in the encodings in which editors save them.</summary>
public static class TextFile
{
    private const int WesternCodePage = 1252;

    /// <summary>
    /// The text of a file in UTF-8, UTF-16 or UTF-32, without its byte order mark. Any other file is read in the code
    /// page that Windows uses for <paramref name="language"/>, a BCP 47 tag; by default in Windows-1252.
    /// </summary>
    public static string Read(string path, string? language = null) => Decode(File.ReadAllBytes(path), language);

    /// <summary>The same for the content of a file.</summary>
    public static string Decode(byte[] content, string? language = null) => Decode(content, language, null).Text;

    /// <summary>
    /// Also tells the code page if the content is not Unicode. One that a server has named comes first.
    /// </summary>
    public static (string Text, string? CodePage) Decode(byte[] content, string? language, string? charset)
    {
        var unmarked = content switch
        {
            [not 0, 0, _, _, ..] => Encoding.Unicode,
            [0, not 0, _, _, ..] => Encoding.BigEndianUnicode,
            _ when Utf8.IsValid(content) || IsDamagedUtf8(content) => Encoding.UTF8,
            // The provider has neither UTF-8 nor Latin-1, which servers claim for every file.
            _ => CodePagesEncodingProvider.Instance.GetEncoding(charset ?? "") ?? GetCodePage(language),
        };
        using var reader = new StreamReader(new MemoryStream(content), unmarked, true);
        var text = reader.ReadToEnd();
        var name = reader.CurrentEncoding.WebName;
        return (text, name.StartsWith("utf-", StringComparison.Ordinal) ? null : name);
    }

    // A few stray bytes must not garble the whole file. In a code page, far fewer bytes happen to be valid UTF-8.
    private static bool IsDamagedUtf8(byte[] content)
    {
        var text = Encoding.UTF8.GetString(content);
        var invalid = text.Count(sign => sign == '\uFFFD');
        return text.Count(sign => !char.IsAscii(sign)) >= 10 * invalid;
    }

    private static Encoding GetCodePage(string? language)
    {
        var number = WesternCodePage;
        try
        {
            number = CultureInfo.GetCultureInfo(language ?? "").TextInfo.ANSICodePage;
        }
        catch (CultureNotFoundException)
        {
            // The check of the settings reports the tag.
        }
        return (number > 0 ? CodePagesEncodingProvider.Instance.GetEncoding(number) : null)
            ?? CodePagesEncodingProvider.Instance.GetEncoding(WesternCodePage)!;
    }
}
