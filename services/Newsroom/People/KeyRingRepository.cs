using System.Xml.Linq;
using Broadsheet.Stores.Documents;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.AspNetCore.DataProtection.Repositories;
using Microsoft.AspNetCore.DataProtection.XmlEncryption;

namespace Broadsheet.Newsroom.People;

/// <summary>
/// Keeps the keys of Data Protection in the newsroom's store, so that one process can finish a sign-in that another
/// began. The interface is synchronous, and is called about once a day.
/// </summary>
internal sealed class KeyRingRepository(DocumentCollection<KeyRingEntry> keys) : IXmlRepository
{
    public static void Register(IServiceCollection services)
    {
        services.AddDocuments(NewsroomService.Name, KeyRingEntry.Schema);
        services.AddDataProtection().SetApplicationName(NewsroomService.Name);
        services
            .AddOptions<KeyManagementOptions>()
            .Configure<DocumentCollection<KeyRingEntry>>(
                (options, keys) =>
                    (options.XmlRepository, options.XmlEncryptor) = (
                        new KeyRingRepository(keys),
                        new NullXmlEncryptor()
                    )
            );
        // Its hosted service would make the start wait for the store.
        var assembly = typeof(KeyManagementOptions).Assembly;
        foreach (var hosted in services.Where(service => service.ServiceType == typeof(IHostedService)).ToList())
            if (hosted.ImplementationType?.Assembly == assembly)
                services.Remove(hosted);
    }

    public IReadOnlyCollection<XElement> GetAllElements() =>
        [.. keys.ScanAsync(default).GetAwaiter().GetResult().Select(key => XElement.Parse(key.Xml))];

    public void StoreElement(XElement element, string friendlyName) =>
        keys.SetAsync(new(friendlyName, element.ToString()), default).GetAwaiter().GetResult();
}
