namespace Broadsheet.Ingestion.Policy;

/// <summary>The conventions of an agency, from a file in <c>Profiles</c>.</summary>
internal sealed record AgencyProfile
{
    private const string Folder = "profiles/";

    /// <summary>Names of all profiles.</summary>
    public static IReadOnlyList<string> Names { get; } =
    [
        .. typeof(AgencyProfile)
            .Assembly.GetManifestResourceNames()
            .Where(name => name.StartsWith(Folder, StringComparison.Ordinal))
            .Select(name => name[Folder.Length..])
            .Order(StringComparer.Ordinal),
    ];
}
