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
    public static string Decode(byte[] content, string? language = null)
    {
        var unmarked = content switch
        {
            [not 0, 0, _, _, ..] => Encoding.Unicode,
            [0, not 0, _, _, ..] => Encoding.BigEndianUnicode,
            _ => Utf8.IsValid(content) ? Encoding.UTF8 : GetCodePage(language),
        };
        using var reader = new StreamReader(new MemoryStream(content), unmarked, true);
        return reader.ReadToEnd();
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
