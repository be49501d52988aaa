using Broadsheet.Hosting.People;
using Microsoft.Extensions.Configuration;

namespace Broadsheet.Hosting.Modules;

/// <summary>The modules of this site, whichever process hosts them.</summary>
/// <param name="added">Manifests beside the product's own.</param>
/// <param name="hosted">The modules of this process.</param>
/// <param name="configuration">Tells which optional services the site has.</param>
public sealed class ModuleCatalog(
    IEnumerable<ModuleManifest> added,
    IEnumerable<SiteModule> hosted,
    IConfiguration configuration
)
{
    public IReadOnlyList<ModuleManifest> Modules { get; } =
    [
        .. ModuleManifest
            .BuiltIn.Concat(added)
            .Concat(hosted.Select(module => module.Manifest))
            .DistinctBy(module => module.Name)
            .Where(module =>
                !module.IsOptional || !string.IsNullOrWhiteSpace(configuration[$"Services:{module.Service}"])
            ),
    ];

    /// <summary>
    /// The modules with <see cref="ModuleManifest.ApiPaths"/>, also optional ones that the site lacks.
    /// </summary>
    public IEnumerable<ModuleManifest> ListWithApi() =>
        Modules.UnionBy(ModuleManifest.BuiltIn, module => module.Name).Where(module => module.ApiPaths.Count > 0);

    /// <summary>Those of them that another process hosts.</summary>
    public IEnumerable<ModuleManifest> ListWithRemoteApi() =>
        ListWithApi().Where(module => !ListHosted(module.Service).Any());

    /// <summary>The modules of a service that this process hosts, in the order of their registration.</summary>
    public IEnumerable<SiteModule> ListHosted(string service) =>
        hosted.Where(module => module.Manifest.Service == service);

    /// <summary>The other services. The module that has a service's name speaks for all its modules.</summary>
    public IEnumerable<ModuleManifest> ListServicesExcept(string service) =>
        Modules.Where(module => module.Name == module.Service && module.Service != service);

    /// <summary>The services that keep the data of a kind of people.</summary>
    public IEnumerable<string> ListKeepers(PersonKind kind) =>
        Modules
            .Concat(hosted.Select(module => module.Manifest))
            .Where(module => module.People.Contains(kind))
            .Select(module => module.Service)
            .Distinct();
}
