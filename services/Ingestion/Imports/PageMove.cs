using Broadsheet.Contracts;

namespace Broadsheet.Ingestion.Imports;

/// <summary>A page of an earlier import that must leave its path, because that was the URL of another item.</summary>
/// <param name="Id">Id of its <see cref="ImportedItem"/>.</param>
/// <param name="From">The key that its import gave it.</param>
/// <param name="To">Its new key.</param>
/// <param name="Heir">The key of the page that had that URL; null if it was a post.</param>
internal sealed record PageMove(string Id, string From, string To, string? Heir)
{
    /// <summary>Whether readers have never had the page, so that its move changes no URL.</summary>
    public bool IsDraft { get; init; }

    /// <summary>Whether an editor has moved the page already, so that only its redirect is in the way.</summary>
    public bool IsRenamed { get; init; }

    public ImportNote ToNote()
    {
        var change = IsRenamed
            ? new Finding(
                "import.redirectDropped",
                $"/{From} no longer redirects to /{To}, because /{From} was another item's URL."
            )
            : new Finding(
                "import.pageDisplaced",
                $"The page at /{From} moves to /{To}, because /{From} was another item's URL."
            );
        return new(ImportNote.Changed, null, change);
    }
}
