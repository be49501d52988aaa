using Microsoft.Extensions.Configuration;

namespace Broadsheet.Hosting.Settings;

/// <summary>Settings from a file that uses its own names. Error messages give the file and the name in it.</summary>
/// <param name="fileName">Name of the file, without its folder.</param>
/// <param name="section">Prefix of the settings, with its colon: <c>Site:</c>.</param>
/// <param name="settings">Values by full name.</param>
public sealed class SettingsFile(string fileName, string section, IDictionary<string, string?> settings)
    : ConfigurationProvider,
        IConfigurationSource
{
    /// <summary>Name of the file, without its folder.</summary>
    public string FileName => fileName;

    /// <summary>Prefix of the settings, with its colon.</summary>
    public string Section => section;

    /// <summary>Takes other values from now on.</summary>
    public void Replace(IDictionary<string, string?> values)
    {
        settings = values;
        Load();
    }

    /// <inheritdoc />
    public override void Load() => Data = settings;

    /// <inheritdoc />
    public IConfigurationProvider Build(IConfigurationBuilder builder) => this;
}
