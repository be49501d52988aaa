using Broadsheet.Contracts;

namespace Broadsheet.Ingestion.Imports;

/// <summary>The old URLs of a media file, and its use in all exports so far.</summary>
/// <param name="Use">Decides whether the URLs redirect.</param>
/// <param name="Urls">Paths with their queries.</param>
/// <param name="Path">The path at which this site serves the file; null while it is missing.</param>
internal sealed record FileUrls(FileUse Use, IReadOnlyList<string> Urls, string? Path) : ExtensibleRecord
{
    /// <summary>The keys of the redirects that were removed when the file turned out to be private.</summary>
    public IReadOnlyList<string> WithdrawnKeys { get; init; } = [];

    public bool IsOpen() => Use is FileUse.Unused or FileUse.Public;

    public FileUrls Merge(FileUrls later) =>
        this with
        {
            Use = later.Use > Use ? later.Use : Use,
            Urls = [.. Urls.Union(later.Urls)],
            Path = Path ?? later.Path,
        };
}
