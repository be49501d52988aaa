using Broadsheet.Tests.EndToEnd.Mail;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Shapes;
using MongoDB.Bson;
using MongoDB.Driver;

namespace Broadsheet.Tests.EndToEnd.Journeys;

/// <summary>
/// The gateway and the services with data as real processes, Audience twice, with a relay and a fake of Stripe.
/// </summary>
public sealed class CompleteSite : DistributedSite
{
    public CompleteSite()
    {
        NewsroomProcesses = 1;
        AudienceProcesses = 2;
    }

    public ScriptedRelay Relay { get; } = new();

    public FakeStripe Stripe { get; private set; } = null!;

    /// <summary>The collections of all services in which a document has a text.</summary>
    public async Task<List<string>> FindCollectionsAsync(string text)
    {
        var found = new List<string>();
        foreach (var service in MetricsAddresses.Keys)
        {
            var database = SharedServers.OpenDatabase(MongoConnection, service);
            using var names = await database.ListCollectionNamesAsync();
            foreach (var name in await names.ToListAsync())
            {
                var documents = await database.GetCollection<BsonDocument>(name).Find("{}").ToListAsync();
                if (documents.ToJson().Contains(text, StringComparison.Ordinal))
                    found.Add($"{service}.{name}");
            }
        }
        return found;
    }

    /// <inheritdoc />
    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        Relay.Dispose();
        if (Stripe is not null)
            await Stripe.DisposeAsync();
    }

    /// <inheritdoc />
    protected override async Task StartAsync()
    {
        Stripe = await FakeStripe.StartAsync(this);
        Stripe.Configure(Settings);
        Settings["ConnectionStrings__Smtp"] = Relay.Connection;
        await base.StartAsync();
    }
}
