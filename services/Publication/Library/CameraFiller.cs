using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Publication.Library;

/// <summary>Recognises the texts that cameras and programs write where a caption belongs.</summary>
internal static partial class CameraFiller
{
    private const RegexOptions AnyCase = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant;
    private const int MaxLength = 300;

    // For files that have lost the camera's name. Only capitals match, because Olympus is also a mountain.
    private static readonly string[] Makers =
        "BENQ CANON CASIO FUJIFILM GOPRO KODAK KONICA MINOLTA NIKON OLYMPUS PENTAX RICOH SAMSUNG SANYO SONY".Split(' ');

    private static readonly string[] CameraWords = "DIGITAL STILL CAMERA CAMCORDER PICTURES DSC CSC".Split(' ');

    /// <summary>Whether the whole text is a device's name, a stock phrase, a file's name or path, or data.</summary>
    /// <param name="text">A caption from a file.</param>
    /// <param name="device">The maker, model and software that the same file names.</param>
    public static bool Matches(string text, string device)
    {
        var start = text[..Math.Min(text.Length, MaxLength)].Trim();
        if (Readings().IsMatch(start))
            return true;
        if (text.AsSpan().Trim().Length > start.Length)
            return false;
        return StockPhrase().IsMatch(start) || FileName().IsMatch(start) || NamesDevice(start, device);
    }

    private static bool NamesDevice(string text, string device)
    {
        var words = SplitWords(text);
        var own = SplitWords(device);
        // Samsung lists the names that a model has in several markets: <Digimax S500 / Kenox S500>.
        if (text is ['<', .., '>'] && words.Intersect(own, StringComparer.OrdinalIgnoreCase).Any())
            return true;
        string[] known = [.. own, .. own.Select(word => word.ToUpperInvariant()), .. Makers, .. CameraWords];
        var rest = words.Except(known).ToList();
        var hasName = words.Intersect(known).Any();
        return rest.All(word => hasName && CameraWords.Contains(word, StringComparer.OrdinalIgnoreCase));
    }

    private static string[] SplitWords(string text) =>
        text.Split([.. " \t\r\n.,;:-_/<>()*?"], StringSplitOptions.RemoveEmptyEntries);

    // The short ones are the shooting modes of Huawei's phones, which write them in small letters.
    [GeneratedRegex(
        @"^(?:default|<?digital (?:still ?)?(?:camera|image)>?|exif_jpeg\w*|my beautiful picture|created with gimp"
            + @"|image ?description|lead technologies inc\. v[\d.]+|processed with vsco(?:cam)?(?: with \w+ preset)?"
            + @"|screenshot|(?-i:dav|sdr|hdr|cof|mde|btr|bty|ptr|rpt|fbt|rhdr|oznor\w*|smartcapture|oplus_\d+))$",
        AnyCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex StockPhrase();

    [GeneratedRegex(
        @"^(?:[!-~]+\.(?:jpe?g|png|gif|webp|avif|hei[cf]|tiff?|bmp|dng|cr[23w]|nef|arw|orf|raf|rw2|psd)"
            + @"|(?:[a-z]:\\|\\\\).+\.\w{3,4}|(?:[a-z]:\\|[\\/]?DCIM[\\/])\S*"
            + @"|(?:_?DSC[FN]?|IMGP?|_MG|CIMG|PICT|GOPR|DJI|PXL)[_-]?\d{4}[\d_]*|P\d{7})$",
        AnyCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex FileName();

    // Firmware notes its state: "Maker:L,Date:2017-9-18,Ver:5,Lens:Kan03". People put spaces after their commas.
    [GeneratedRegex(@"^(?:[a-z]\w*[:=][\w.-]*[,;]){3}", AnyCase, RegexTimeout.Milliseconds)]
    private static partial Regex Readings();
}
