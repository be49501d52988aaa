using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;

namespace Broadsheet.Hosting.Modules;

/// <summary>
/// Settings that a module declares for itself, and that administrators change while the site runs. They are a site
/// record of their own, so every process and every backup has them, and a release without the module leaves them alone.
/// </summary>
/// <param name="name">The key of the record, and their part of the URL <c>/api/NAME/settings</c>.</param>
/// <typeparam name="T">The settings with their defaults. Data annotations validate them.</typeparam>
public sealed class ModuleSettings<T>(string name)
    where T : class, new()
{
    private readonly T defaults = new();

    public string Name => name;

    /// <summary>The values as this process knows them. It is cheap enough for every request.</summary>
    public T Read(SiteRecords records) => records.Find<T>(SiteRecordKinds.ModuleSettings, name) ?? defaults;
}
