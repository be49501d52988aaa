using System.Text;
using Broadsheet.Tests.EndToEnd.Shapes;
using MongoDB.Bson;
using MongoDB.Driver;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <summary>The list of the most read articles is correct, and no data about readers are stored.</summary>
[Collection("distributed processes")]
[Trait("level", "all")]
public sealed class MostReadTests(TracedSite site)
{
    private const int Articles = 8;
    private const int FewestRequests = 300;

    // One in a hundred: a count that is wrong by more changes the order.
    private const int Step = 3;

    private const string ReaderAddress = "203.0.113.77";
    private const string ReaderAgent = "agent-of-a-reader-5f1c";
    private const string ReaderCookie = "cookie-of-a-reader-9b2e";

    [Fact]
    public async Task Three_gateways_count_within_one_percent_and_nothing_of_a_reader_is_stored()
    {
        var traces = new List<string>();
        site.Traces.Received += message =>
        {
            lock (traces)
                traces.Add(Encoding.UTF8.GetString(message));
        };
        Uri[] gateways = [site.Address, .. await Task.WhenAll(site.StartGatewayAsync(), site.StartGatewayAsync())];
        var paths = new List<string>();
        for (var number = 0; number < Articles; number++)
            paths.Add(
                await site.WaitForPathAsync(
                    await site.PostArticleAsync(
                        new
                        {
                            guid = $"most-read-{number}",
                            headline = $"Counted story {number}",
                            section = "Counting",
                            language = "en",
                            body = $"<p>Story {number} is read by many.</p>",
                        }
                    )
                )
            );

        var requests = paths
            .SelectMany((path, place) => Enumerable.Repeat(path, FewestRequests + place * Step))
            .ToList();
        using var client = new HttpClient(new SocketsHttpHandler { UseProxy = false, UseCookies = false });
        await Parallel.ForEachAsync(
            requests.Index(),
            new ParallelOptions { MaxDegreeOfParallelism = 8 },
            async (request, cancellation) =>
            {
                // Two of five requests go to the first gateway.
                using var message = new HttpRequestMessage(
                    HttpMethod.Get,
                    new Uri(gateways[request.Index % 5 % 3], request.Item)
                );
                message.Headers.Add("User-Agent", "Mozilla/5.0 " + ReaderAgent);
                message.Headers.Add("Accept", "text/html");
                message.Headers.Add("Cookie", "id=" + ReaderCookie);
                message.Headers.Add("X-Forwarded-For", ReaderAddress);
                using var answer = await client.SendAsync(message, cancellation);
                answer.EnsureSuccessStatusCode();
            }
        );

        // From Rendering itself, because a gateway caches the list for minutes.
        var list = new Uri(site.GetInternalAddress("rendering"), "/most-read");
        await site.ExpectAsync("the most read articles in their order", async () =>
        {
            using var message = new HttpRequestMessage(HttpMethod.Get, list);
            message.Headers.Add("Broadsheet-Token", DistributedSite.ServiceToken);
            using var answer = await client.SendAsync(message);
            var page = await answer.Content.ReadAsStringAsync();
            page = page[Math.Max(0, page.IndexOf("<main", StringComparison.Ordinal))..];
            var places = paths
                .AsEnumerable()
                .Reverse()
                .Select(path => page.IndexOf($"\"{path}\"", StringComparison.Ordinal))
                .ToList();
            return places[0] > 0 && places.SequenceEqual(places.Order());
        });

        var stored = await FindInStoresAsync(ReaderAddress, ReaderAgent, ReaderCookie, "Counted story 7");
        // The headline shows that the search reads what is stored.
        Assert.NotEmpty(stored);
        Assert.All(stored, found => Assert.Equal("Counted story 7", found.Text));
        lock (traces)
            foreach (var text in new[] { ReaderAddress, ReaderAgent, ReaderCookie })
                Assert.DoesNotContain(traces, message => message.Contains(text, StringComparison.Ordinal));
    }

    // All collections, and all files of the processes and the broker, logs included. MongoDB compresses its own files.
    private async Task<List<(string Place, string Text)>> FindInStoresAsync(params string[] texts)
    {
        var found = new List<(string, string)>();
        using var mongo = new MongoClient(site.MongoConnection);
        var prefix = MongoUrl.Create(site.MongoConnection).DatabaseName ?? "broadsheet";
        var names = await (await mongo.ListDatabaseNamesAsync()).ToListAsync();
        foreach (var name in names.Where(name => name.StartsWith(prefix, StringComparison.Ordinal)))
        {
            var database = mongo.GetDatabase(name);
            foreach (var collection in await (await database.ListCollectionNamesAsync()).ToListAsync())
            {
                using var cursor = await database
                    .GetCollection<RawBsonDocument>(collection)
                    .FindAsync(FilterDefinition<RawBsonDocument>.Empty);
                while (await cursor.MoveNextAsync())
                    foreach (var document in cursor.Current)
                        Search($"{name}.{collection}", Encoding.UTF8.GetString(document.ToBson()));
            }
        }
        foreach (var file in Directory.EnumerateFiles(site.Folder, "*", SearchOption.AllDirectories))
            if (!file.StartsWith(site.GetDataFolder("mongodb"), StringComparison.Ordinal))
                try
                {
                    using var stream = File.Open(
                        file,
                        FileMode.Open,
                        FileAccess.Read,
                        FileShare.ReadWrite | FileShare.Delete
                    );
                    using var reader = new StreamReader(stream, Encoding.Latin1);
                    Search(file, await reader.ReadToEndAsync());
                }
                catch (IOException)
                {
                    // The temporary file was deleted meanwhile.
                }
        return found;

        void Search(string place, string content) =>
            found.AddRange(
                texts.Where(text => content.Contains(text, StringComparison.Ordinal)).Select(text => (place, text))
            );
    }
}
