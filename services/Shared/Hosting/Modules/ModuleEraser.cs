using Broadsheet.Contracts;

namespace Broadsheet.Hosting.Modules;

/// <summary>Deletes what one module keeps of articles and pictures. Each method can be repeated.</summary>
public abstract class ModuleEraser
{
    /// <summary>Deletes the records of articles. Returns those of their media that the module still uses.</summary>
    public abstract Task<IEnumerable<string>> EraseAsync(DraftErasure erasure, CancellationToken cancellation);

    /// <summary>Lists pictures that a module beside Admin shows for articles, which are erased with them.</summary>
    public virtual Task<IEnumerable<string>> ListMediaAsync(
        IReadOnlyList<string> articleIds,
        CancellationToken cancellation
    ) => Task.FromResult<IEnumerable<string>>([]);

    /// <summary>Finds those of some articles for which the module has unpublished edits.</summary>
    public virtual Task<IEnumerable<string>> FindEditedAsync(
        IReadOnlyList<string> articleIds,
        CancellationToken cancellation
    ) => Task.FromResult<IEnumerable<string>>([]);

    /// <summary>Finds those of a source's old items that the module needs, so that they must not expire.</summary>
    public virtual Task<IEnumerable<string>> FindKeptAsync(
        IReadOnlyList<string> articleIds,
        CancellationToken cancellation
    ) => FindEditedAsync(articleIds, cancellation);

    /// <summary>Stops using a picture, in a module beside Admin.</summary>
    /// <param name="id">Id of the picture.</param>
    /// <param name="isDeleted">Whether Storage has confirmed that it is gone.</param>
    /// <param name="cancellation">Cancels the work.</param>
    public virtual Task RemovePictureAsync(string id, bool isDeleted, CancellationToken cancellation) =>
        Task.CompletedTask;
}
