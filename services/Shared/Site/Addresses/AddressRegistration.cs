using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Senders;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Broadsheet.Site.Addresses;

/// <summary>Gives a process the site's addresses, and the hold that follows from them.</summary>
public static class AddressRegistration
{
    public static SiteAddresses GetAddresses(this IServiceProvider services) =>
        services.GetRequiredService<IOptions<SiteOptions>>().Value.GetAddresses();

    internal static void AddAddresses(this IServiceCollection services)
    {
        services
            .AddOptions<SiteOptions>()
            .Configure<SiteRecords>((site, records) => site.UseAddressRecord(records))
            .Validate(
                site =>
                    site.FormerAddresses.Append(site.MovedTo)
                        .All(url => string.IsNullOrWhiteSpace(url) || AddressRules.IsOrigin(url)),
                "Site:MovedTo and Site:FormerAddresses take URLs like https://news.example."
            );
        // The first listener, so that the others evict pages after it.
        services.AddSingleton<ISiteRecordListener, AddressListener>();
        services.AddSingleton(provider =>
        {
            var records = provider.GetRequiredService<SiteRecords>();
            var site = provider.GetRequiredService<IOptions<SiteOptions>>();
            return new SendingHold(
                () => records.IsLoading || !site.Value.GetAddresses().IsOriginal,
                provider.GetServices<Sender>()
            );
        });
    }
}
