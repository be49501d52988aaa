using Broadsheet.Contracts;

namespace Broadsheet.Ingestion.Imports;

/// <summary>A page of an earlier import that must leave its path, because that was the URL of another item.</summary>
/// <param name="Id">Id of its <see cref="ImportedItem"/>.</param>
/// <param name="From">Its key now.</param>
/// <param name="To">Its new key.</param>
/// <param name="Heir">The key of the page that had that URL; null if it was a post.</param>
internal sealed record PageMove(string Id, string From, string To, string? Heir)
{
    public ImportNote ToNote() =>
        new(ImportNote.Changed, null, $"The page at /{From} moves to /{To}, because /{From} was another item's URL.");
}
