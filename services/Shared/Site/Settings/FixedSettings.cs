using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Settings;
using Microsoft.Extensions.Configuration;

namespace Broadsheet.Site.Settings;

/// <summary>
/// The <see cref="SiteSettings"/> that the configuration fixes. A value that the product itself wrote into
/// <c>publication.json</c> fixes nothing, because nobody chose it.
/// </summary>
public sealed class FixedSettings
{
    /// <summary>The notice in the sample's file of earlier releases.</summary>
    public const string FormerSampleRights =
        "A sample publication: change it in publication.json in the data folder and start again.";

    private const string Environment = "environment";

    private static readonly IConfiguration[] Seeds =
    [
        new ConfigurationBuilder()
            .AddJsonStream(typeof(FixedSettings).Assembly.GetManifestResourceStream("sample/publication.json")!)
            .Build(),
        // The file of the Kubernetes manifests has the default name.
        new ConfigurationBuilder()
            .AddInMemoryCollection([new("name", new SiteOptions().Name), new("rights", FormerSampleRights)])
            .Build(),
    ];

    public FixedSettings(IConfiguration configuration)
    {
        var others = ((IConfigurationRoot)configuration).Providers.Where(source => source is not SettingsFile).ToList();
        var sources = new Dictionary<string, string>();
        foreach (var field in Fields)
        {
            var section = configuration.GetSection(PublicationFile.SectionPrefix + field);
            var values = ListValues(section);
            if (values.Exists(value => others.Exists(other => other.TryGet(section.Path + value.Key, out _))))
                sources[field] = Environment;
            else if (values.Count > 0 && !Seeds.Any(seed => ListValues(seed.GetSection(field)).SequenceEqual(values)))
                sources[field] = PublicationFile.FileName;
        }
        Sources = sources;
    }

    /// <summary>The names of all settings, as in JSON.</summary>
    public static IReadOnlyList<string> Fields { get; } =
    [.. typeof(SiteSettings).GetProperties().Select(property => JsonNamingPolicy.CamelCase.ConvertName(property.Name))];

    /// <summary>The place that fixes a setting, by the setting's name.</summary>
    public IReadOnlyDictionary<string, string> Sources { get; }

    /// <summary>The settings without those that are fixed.</summary>
    public SiteSettings RemoveFrom(SiteSettings settings)
    {
        var json = JsonSerializer.SerializeToNode(settings, JsonDefaults.Options)!.AsObject();
        foreach (var field in Sources.Keys)
            json.Remove(field);
        return json.Deserialize<SiteSettings>(JsonDefaults.Options)!;
    }

    // Compose passes unset variables on as empty ones.
    private static List<(string Key, string? Value)> ListValues(IConfigurationSection section) =>
        [
            .. section
                .AsEnumerable()
                .Where(value => !string.IsNullOrEmpty(value.Value))
                .Select(value => (Key: value.Key[section.Path.Length..].ToUpperInvariant(), value.Value))
                .OrderBy(value => value.Key, StringComparer.Ordinal),
        ];
}
