using Broadsheet.Contracts;
using MassTransit;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;

namespace Broadsheet.Hosting.Modules;

/// <summary>
/// One subject of the product, with its own collections, endpoints, consumers and jobs. A program hosts one module or
/// several. Backup, restore, erasure, status and the gateway know modules only by this contract.
/// </summary>
public abstract class SiteModule(ModuleManifest manifest)
{
    public ModuleManifest Manifest => manifest;

    /// <summary>Registers the components, among them the collections with their backup parts.</summary>
    public abstract void Add(WebApplicationBuilder builder);

    /// <summary>Adds the consumers to the bus of the process.</summary>
    public virtual void AddConsumers(IBusRegistrationConfigurator bus) { }

    /// <summary>Adds middleware, after routing.</summary>
    public virtual void Use(IApplicationBuilder app) { }

    /// <summary>Maps the endpoints.</summary>
    public abstract void Map(IEndpointRouteBuilder routes);

    /// <summary>Creates the eraser of the module's data; null if it keeps nothing of articles.</summary>
    public virtual ModuleEraser? CreateEraser(IServiceProvider services) => null;

    /// <summary>Whether the module has no article, so that a backup may be restored into the site.</summary>
    public virtual Task<bool> IsEmptyAsync(IServiceProvider services, CancellationToken cancellation) =>
        Task.FromResult(true);

    /// <summary>
    /// Tells the kill report when a module beside Admin queued a kill for each of its recipients; null for one that
    /// lacks it yet. Empty if the module tells nobody.
    /// </summary>
    public virtual Task<IReadOnlyList<DateTimeOffset?>> ListKillNoticesAsync(
        IServiceProvider services,
        ArticleState killed,
        CancellationToken cancellation
    ) => Task.FromResult<IReadOnlyList<DateTimeOffset?>>([]);

    /// <summary>
    /// Lists for the kill report where a module beside Admin has put the article or picture with an id.
    /// </summary>
    public virtual Task<IReadOnlyList<OutsideCopy>> ListOutsideCopiesAsync(
        IServiceProvider services,
        string id,
        CancellationToken cancellation
    ) => Task.FromResult<IReadOnlyList<OutsideCopy>>([]);

    /// <summary>Tells a module beside Admin that a restore is writing to another service.</summary>
    public virtual Task NoteRestoreAsync(IServiceProvider services, CancellationToken cancellation) =>
        Task.CompletedTask;

    /// <summary>
    /// Reads the share of a module beside Admin in the site's status, and returns the function that adds it. Modules
    /// of other services report through their readiness checks and warnings.
    /// </summary>
    public virtual Task<Func<SiteStatus, SiteStatus>> ReadStatusAsync(
        IServiceProvider services,
        CancellationToken cancellation
    ) => Task.FromResult<Func<SiteStatus, SiteStatus>>(status => status);
}
