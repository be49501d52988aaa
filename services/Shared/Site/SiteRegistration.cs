using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site.Addresses;
using Broadsheet.Site.Languages;
using Broadsheet.Site.Settings;
using Broadsheet.Site.Terms;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace Broadsheet.Site;

/// <summary>Registers the publication's settings.</summary>
public static class SiteRegistration
{
    /// <summary>Adds <see cref="SiteOptions"/> with the publication's file, and the site records.</summary>
    public static WebApplicationBuilder AddSite(this WebApplicationBuilder builder)
    {
        builder.Configuration.AddPublication();
        builder.AddValidatedOptions<SiteOptions>("Site");
        builder.Services.AddSingleton<SiteRecords>().AddSingleton<IOptions<SiteOptions>, LiveSiteOptions>();
        builder.Services.AddSingleton(_ => new FixedSettings(builder.Configuration));
        builder
            .Services.AddOptions<SiteOptions>()
            .Configure<SiteRecords, FixedSettings>(
                (site, records, fixedSettings) =>
                    records
                        .Find<StoredSettings>(SiteRecordKinds.Settings, StoredSettings.Key)
                        ?.ApplyTo(site, fixedSettings)
            );
        builder.Services.AddOptions<SiteOptions>().Configure<SiteRecords>(SiteTexts.UseRecords);
        builder.Services.AddAddresses();
        builder.Services.AddTaxonomy();
        return builder;
    }

    /// <summary>
    /// Makes the address on which the process listens the site's main address, unless one is configured.
    /// </summary>
    /// <param name="builder">The process.</param>
    /// <param name="urls">Addresses on which the process listens, separated by semicolons.</param>
    public static void UseListeningAddress(this IHostApplicationBuilder builder, string urls)
    {
        if (
            !string.IsNullOrWhiteSpace(
                builder.Configuration[PublicationFile.SectionPrefix + nameof(SiteOptions.Address)]
            )
        )
            return;
        var address = PortCheck.GetLocalAddress(urls);
        builder.Services.PostConfigure<SiteOptions>(site => site.Address = address);
    }
}
