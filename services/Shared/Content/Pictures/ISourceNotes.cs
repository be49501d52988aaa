using Broadsheet.Contracts;

namespace Broadsheet.Content.Pictures;

/// <summary>Tells operators, in the report of a source, about problems with its articles.</summary>
public interface ISourceNotes
{
    /// <summary>Notes that the source claims another source's article.</summary>
    Task AddAsync(CopyConflict conflict, CancellationToken cancellation);

    /// <summary>Notes that pictures of the source are left out because decoding them took too long.</summary>
    Task AddPicturesLeftOutAsync(string sourceId, string sourceName, TimeSpan budget, CancellationToken cancellation);
}
