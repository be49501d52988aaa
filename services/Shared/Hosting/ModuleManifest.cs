using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Hosting.People;

namespace Broadsheet.Hosting;

/// <summary>
/// The facts about a module that other processes need: the file <c>module.json</c> in its folder. Unless it says
/// otherwise, a service takes part in backups and erasures.
/// </summary>
/// <param name="Name">Name of the module, in lower case.</param>
public sealed record ModuleManifest(string Name)
{
    /// <summary>The manifests of the product's modules.</summary>
    public static IReadOnlyList<ModuleManifest> BuiltIn { get; } =
    [
        .. typeof(ModuleManifest)
            .Assembly.GetManifestResourceNames()
            .Where(resource => resource.StartsWith("modules/", StringComparison.Ordinal))
            .Order(StringComparer.Ordinal)
            .Select(Read),
    ];

    /// <summary>The service whose program hosts the module, and whose database it uses.</summary>
    public string Service { get; init; } = Name;

    /// <summary>Whether a distributed site has the service only if <c>Services:NAME</c> is set.</summary>
    public bool IsOptional { get; init; }

    /// <summary>Patterns of the paths that the gateway forwards. All others are unreachable from outside.</summary>
    public IReadOnlyList<string> PublicPaths { get; init; } = [];

    /// <summary>
    /// Patterns of the paths of a service's part of the API. Their requests pass through Admin, which checks the key.
    /// </summary>
    public IReadOnlyList<string> ApiPaths { get; init; } = [];

    /// <summary>
    /// The paths that scripts of other sites may read (CORS). Their responses must depend on no cookie or key. A
    /// leading <c>*</c> stands for the path of any page, and a final <c>/*</c> for the path and all below it.
    /// </summary>
    public IReadOnlyList<string> CrossOriginPaths { get; init; } = [];

    /// <summary>The kinds of its site records that every process keeps in memory.</summary>
    public IReadOnlyList<string> RecordKinds { get; init; } = [];

    /// <summary>The beginnings of the paths that go on with a secret, which traces leave out.</summary>
    public IReadOnlyList<string> SecretPaths { get; init; } = [];

    /// <summary>The internal path of the service's backup parts; null if its data can be rebuilt.</summary>
    public string? BackupPath { get; init; } = $"/backup/{Name}";

    /// <summary>Begins the name of each of these parts in a backup.</summary>
    public string BackupPrefix { get; init; } = $"{Name}-";

    /// <summary>The internal path of the service's erasure; null if it follows Storage's tombstones.</summary>
    public string? ErasurePath { get; init; } = $"/modules/{Name}";

    /// <summary>
    /// The internal path below which the service counts the messages that have left with an article, by its id. Null if
    /// it sends none.
    /// </summary>
    public string? SentCountPath { get; init; }

    /// <summary>The kinds of people whose data the module exports and erases.</summary>
    public IReadOnlyList<PersonKind> People { get; init; } = [];

    /// <summary>The manifest of one of the product's modules.</summary>
    public static ModuleManifest Find(string name) => BuiltIn.Single(module => module.Name == name);

    private static ModuleManifest Read(string resource)
    {
        using var json = typeof(ModuleManifest).Assembly.GetManifestResourceStream(resource)!;
        return JsonSerializer.Deserialize<ModuleManifest>(json, JsonDefaults.Options)!;
    }
}
