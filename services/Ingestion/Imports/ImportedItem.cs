using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Ingestion.Imports;

/// <summary>
/// Remembers a draft or media file that an import has brought. A later import then neither revives the deleted draft
/// nor needs the file again. Articles are remembered by their receipts.
/// </summary>
/// <param name="Id">Id of the draft, or <see cref="ImportMedium.GetKey"/> of the file's old URL.</param>
internal sealed record ImportedItem(string Id) : IDocument
{
    public static readonly DocumentSchema<ImportedItem> Schema = new("imported_items")
    {
        Holds = HeldData.None,
        IsJournaled = true,
    };

    /// <summary>Id of the file in the media library.</summary>
    public string? MediaId { get; init; }

    /// <summary>Path at which this site serves the file.</summary>
    public string? Path { get; init; }

    /// <summary>Null for a video or an audio file.</summary>
    public Medium? Picture { get; init; }

    /// <summary>Media type of a video or an audio file.</summary>
    public string? Type { get; init; }

    /// <summary>Size of a video or an audio file in bytes.</summary>
    public long? Size { get; init; }
}
