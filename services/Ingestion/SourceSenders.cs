using Broadsheet.Hosting.Senders;
using Broadsheet.Ingestion.Sources;
using Broadsheet.Ingestion.Sources.Agencies;

namespace Broadsheet.Ingestion;

/// <summary>Declares the ways in which reading a source changes the outside world.</summary>
internal static class SourceSenders
{
    public static void AddSourceSenders(this IServiceCollection services)
    {
        services.AddSingleton(new Sender("hubs", "hub-subscriptions"));
        services.AddSingleton(
            new Sender("agencies")
            {
                HasRecipients = async (provider, cancellation) =>
                    (await provider.GetRequiredService<ISourceStore>().ListAsync(cancellation)).Any(IsQueue),
            }
        );
    }

    /// <summary>Whether even reading the source hides its entries from the real site for some minutes.</summary>
    public static bool IsQueue(FeedSource source) =>
        AgencyAddress.IsWireQ(new(source.Address))
        || (source.State.Format == AgencyPage.Dpa && AgencyState.FindNext(source) is not null);
}
