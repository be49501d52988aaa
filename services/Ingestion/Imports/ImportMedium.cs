using System.Security.Cryptography;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Ingestion.Imports;

/// <summary>A media file that a job needs, and what became of it.</summary>
/// <param name="Id">The job's id, and <see cref="GetKey"/> of the URL.</param>
/// <param name="Url">The URL by which posts refer to it.</param>
/// <param name="Sources">URLs to try, the best first.</param>
internal sealed record ImportMedium(string Id, string Url, IReadOnlyList<string> Sources) : ExtensibleRecord, IDocument
{
    public static readonly DocumentSchema<ImportMedium> Schema = new("import_media")
    {
        Holds = HeldData.Picture,
        IsBackedUp = false,
    };

    // The folders in which WordPress and Ghost keep uploads.
    private static readonly string[] Roots = ["/uploads/", "/content/images/", "/content/media/", "/content/files/"];

    /// <summary>Whether it is a video or an audio file.</summary>
    public bool IsRecording { get; init; }

    /// <summary>Its id in the old site's library, by which posts in other files of the export may name it.</summary>
    public string? AttachmentId { get; init; }

    public string? Caption { get; init; }
    public string? Alt { get; init; }
    public string? Credit { get; init; }

    /// <summary>Old URLs that shall redirect to it; empty if only texts that are not public use it.</summary>
    public IReadOnlyList<string> OldUrls { get; init; } = [];

    /// <summary>Its URLs, while only such texts use it.</summary>
    public IReadOnlyList<string> HeldUrls { get; init; } = [];

    /// <summary>Its use in this export; null if the sender may not change redirects.</summary>
    public FileUse? Use { get; init; }

    /// <summary>Headline of the first post that uses it, for the report.</summary>
    public string? UsedBy { get; init; }

    public ImportedItem? Stored { get; init; }

    /// <summary>The reason why the site does not have it.</summary>
    public string? Error { get; init; }

    /// <summary>Whether the site has taken the picture down, so that posts must not show it at all.</summary>
    public bool IsKilled { get; init; }

    /// <summary>Whether it must not be fetched, see <see cref="ClosedPostFiles"/>.</summary>
    public bool IsWithheld { get; init; }

    public static string GetKey(string url) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(url)), 0, 12);

    public static bool IsDocument(string url) =>
        Recording.DocumentTypes.ContainsKey(
            Path.GetExtension(new Uri(url).AbsolutePath).TrimStart('.').ToLowerInvariant()
        );

    public static bool IsUpload(Uri url) => Array.Exists(Roots, url.AbsolutePath.Contains);

    public ImportMedium HoldUrls() => this with { OldUrls = [], HeldUrls = [.. HeldUrls, .. OldUrls] };

    public bool IsPicture() => !IsRecording && !IsDocument(Url);

    public string GetFileName() => Uri.UnescapeDataString(new Uri(Url).Segments[^1]);

    public ImportFile ToFile() => new(GetKey(Url), Url, [.. Sources.Select(GetPathInFolder).Distinct()]);

    private static string GetPathInFolder(string url)
    {
        var path = StreamSafeText.Normalise(Uri.UnescapeDataString(new Uri(url).AbsolutePath), NormalizationForm.FormC);
        var root = Array.Find(Roots, path.Contains) ?? "/";
        return path[(path.IndexOf(root, StringComparison.Ordinal) + root.Length)..];
    }
}
