using Broadsheet.Hosting.Messaging;
using Microsoft.Extensions.DependencyInjection;

namespace Broadsheet.Site.Terms;

/// <summary>Lays the editors' records of terms over the publication's settings.</summary>
internal static class TaxonomyRegistration
{
    public static void AddTaxonomy(this IServiceCollection services) =>
        services
            .AddOptions<SiteOptions>()
            .PostConfigure<SiteRecords>(
                (site, records) => site.UseTermRecords(kind => records.List<Term>(Term.GetRecordKind(kind)))
            );
}
