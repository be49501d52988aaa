using System.IO.Compression;
using Broadsheet.Contracts;

namespace Broadsheet.Storage.Recordings;

/// <summary>Recognises PDF, office and text files. Their content is never shown, so it is not read further.</summary>
internal static class OfficeFileReader
{
    // Readers of PDF look this far for its header (ISO 32000-1, annex H).
    private const int PdfHeaderLimit = 1_024;
    private const int MaxTypeLength = 100;
    private const int TextSampleBytes = 1_024;

    private static readonly (string Entry, string Extension)[] OfficeFolders =
    [
        ("word/", "docx"),
        ("xl/", "xlsx"),
        ("ppt/", "pptx"),
    ];

    /// <summary>The answer to a file of another kind.</summary>
    public static Problem Unsupported { get; } =
        new Problem(
            "This is not a PDF, CSV or TXT file, or a Word, Excel, PowerPoint or OpenDocument file without macros. "
                + "Export it as PDF.",
            StatusCodes.Status415UnsupportedMediaType
        ).WithCode("media.format");

    /// <summary>Whether a file that begins like this may be a document.</summary>
    public static bool Detect(string name, byte[] first) =>
        IsZip(first) || IsCompoundFile(first) || IsPdf(first) || FindTextType(name, first) is not null;

    /// <summary>The facts about a file. Its name decides only for text, and for Office 97 to 2003.</summary>
    public static async Task<Result<Recording>> ReadAsync(
        string id,
        string name,
        byte[] first,
        Stream file,
        CancellationToken cancellation
    )
    {
        if (file.Length > Recording.MaxDocumentBytes)
            return Recording.DocumentTooLarge;
        try
        {
            var type = await FindTypeAsync(name, first, file, cancellation);
            return type is null
                ? Unsupported
                : new Recording
                {
                    Id = id,
                    Type = type,
                    Size = file.Length,
                };
        }
        catch (InvalidDataException)
        {
            return new Problem(
                "The document is damaged or incomplete. Save it again, and upload the new file.",
                StatusCodes.Status422UnprocessableEntity
            ).WithCode("damagedFile");
        }
    }

    private static async Task<string?> FindTypeAsync(
        string name,
        byte[] first,
        Stream file,
        CancellationToken cancellation
    )
    {
        if (IsCompoundFile(first))
            return Path.GetExtension(name).ToLowerInvariant() is (".doc" or ".xls" or ".ppt") and var extension
                ? Recording.DocumentTypes[extension[1..]]
                : null;
        if (!IsZip(first))
            return IsPdf(first) ? Recording.DocumentTypes["pdf"] : FindTextType(name, first);
        await using var zip = await ZipArchive.CreateAsync(file, ZipArchiveMode.Read, true, null, cancellation);
        if (zip.GetEntry("mimetype") is { Length: <= MaxTypeLength } entry)
        {
            using var reader = new StreamReader(await entry.OpenAsync(cancellation));
            var type = await reader.ReadToEndAsync(cancellation);
            return type.StartsWith("application/vnd.oasis.", StringComparison.Ordinal)
                ? Recording.DocumentTypes.Values.FirstOrDefault(known => known == type)
                : null;
        }
        // Office refuses to open a file with macros under the extension of one without.
        return zip.Entries.Any(one => one.Name == "vbaProject.bin")
            ? null
            : OfficeFolders
                .Where(format =>
                    zip.Entries.Any(one => one.FullName.StartsWith(format.Entry, StringComparison.Ordinal))
                )
                .Select(format => Recording.DocumentTypes[format.Extension])
                .FirstOrDefault();
    }

    // Text has no signature, and may be in any encoding. A web page is what a server sends for a file that it has lost.
    private static string? FindTextType(string name, byte[] first)
    {
        var extension = Path.GetExtension(name).ToLowerInvariant();
        if (first is [] || extension is not (".csv" or ".txt"))
            return null;
        using var reader = new StreamReader(new MemoryStream(first, 0, Math.Min(first.Length, TextSampleBytes)));
        var start = reader.ReadToEnd().TrimStart();
        var isPage =
            start.StartsWith("<!doctype html", StringComparison.OrdinalIgnoreCase)
            || start.StartsWith("<html", StringComparison.OrdinalIgnoreCase);
        return isPage || start.Contains('\0', StringComparison.Ordinal)
            ? null
            : Recording.DocumentTypes[extension[1..]];
    }

    private static bool IsPdf(byte[] first) =>
        first.AsSpan(0, Math.Min(first.Length, PdfHeaderLimit)).IndexOf("%PDF-"u8) >= 0;

    private static bool IsZip(byte[] first) => first is [(byte)'P', (byte)'K', 3, 4, ..];

    private static bool IsCompoundFile(byte[] first) => first is [0xD0, 0xCF, 0x11, 0xE0, 0xA1, 0xB1, 0x1A, 0xE1, ..];
}
