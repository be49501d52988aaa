using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Conventions;

/// <summary>Walks all operations of the description, so that a new one cannot lack a convention.</summary>
public sealed partial class ConventionTests(OneProcessSite site) : IClassFixture<OneProcessSite>
{
    private static readonly Dictionary<string, string> Unpaged = new()
    {
        ["GET /api/search/related/{id}"] = "It has at most four ids.",
        ["POST /api/comments/decisions"] = "It has one outcome for each id of the request.",
        ["POST /api/social/articles/{id}/preview"] = "It is one preview, with a post for each account.",
        ["POST /api/sources/find"] = "It has the few feeds that one page names.",
    };

    private static readonly Dictionary<string, string> WithoutETag = new()
    {
        ["GET /api/comments/messages/{id}"] = "Its version is that of the article which the reader saw.",
        ["GET /api/status"] = "Its version is the release.",
    };

    private static readonly Dictionary<string, string> WithoutIfMatch = new()
    {
        ["POST /api/articles/{id}/release"] = "An item in review has no version. The field tag guards the decision.",
        ["POST /api/articles/{id}/reject"] = "Likewise.",
        ["POST /api/articles/{id}/erase"] = "It erases all versions, and only of a killed article.",
        ["POST /api/media/{id}/kill"] = "It removes the file, which never changes. The version is of its caption.",
        ["DELETE /api/media/{id}"] = "Likewise.",
        ["POST /api/site/settings/fonts"] = "It uploads a file, and changes no setting.",
        ["POST /api/site/settings/pictures"] = "Likewise.",
        ["POST /api/site/settings/preview"] = "It changes nothing.",
    };

    // They only read. They are POSTs because of their body.
    private static readonly string[] WithoutIdempotencyKey =
    [
        "POST /api/members/search",
        "POST /api/preview",
        "POST /api/site/settings/preview",
        "POST /api/social/articles/{id}/preview",
        "POST /api/sources/find",
        "POST /api/subscribers/search",
        "POST /api/subtitles",
    ];

    [Fact]
    public async Task Every_operation_declares_the_conventions_that_apply_to_it()
    {
        var all = await ListOperationsAsync();
        var tagged = all.Where(one => one.Method == "GET" && one.Sends("ETag")).Select(one => one.Path + "/").ToList();

        Assert.True(all.Count > 250);
        AssertExceptions(Unpaged.Keys, one =>
            one.IsList && !(one.Sends("Link") && one.Takes("limit") && one.Takes("after"))
        );
        AssertExceptions(WithoutETag.Keys, one => one.HasVersion && !one.Sends("ETag"));
        AssertExceptions(WithoutIfMatch.Keys, one =>
            one.Method != "GET" && tagged.Exists((one.Path + "/").StartsWith) && !one.Takes("If-Match")
        );
        AssertExceptions(WithoutIdempotencyKey, one => one.Method == "POST" && !one.Takes("Idempotency-Key"));

        void AssertExceptions(IEnumerable<string> allowed, Func<Operation, bool> lacks) =>
            Assert.Equal(allowed.Order(), all.Where(lacks).Select(one => $"{one.Method} {one.Path}").Order());
    }

    [Fact]
    public async Task Every_operation_rejects_an_unknown_parameter_of_a_strict_request()
    {
        foreach (var operation in await ListOperationsAsync())
        {
            var reply = await SendAsync(site, operation.CreateLine("colour=red"), null, "Prefer: handling=strict");

            Assert.True(reply.Status == 400 && reply["field"] == "colour", $"{operation.Path}: {reply.Text}");
            Assert.Equal("ignoredInput", reply["code"]);
            Assert.Contains("Preference-Applied: handling=strict", reply.Headers);
        }
    }

    [Fact]
    public async Task Every_list_names_an_unknown_parameter_and_rejects_a_bad_cursor_and_an_address()
    {
        var blog = new TestStory(site);
        await blog.PostAsync(new { kind = "Live" });
        await blog.ReadAsync();
        var webhook = await SendAsync(
            site,
            "POST /api/webhooks",
            new { address = "http://127.0.0.1:9/", types = "member.left".Split() }
        );

        var ids = new Dictionary<string, string?>
        {
            ["/articles/"] = blog.Id,
            ["/webhooks/"] = webhook["id"],
            ["/media/"] = (await UploadRecordingAsync(site))["id"],
        };

        foreach (var list in (await ListOperationsAsync()).Where(one => one.Sends("Link")))
        {
            var id = ids.FirstOrDefault(known => list.Path.Contains(known.Key)).Value;
            var body = list.Method == "POST" ? new { email = "a" } : null;

            var tagged = await SendAsync(site, list.CreateLine("utm_source=script&limit=1", id), body);
            Assert.True(tagged.Status is 200 or 404, $"{list.Path}: {tagged.Text}");
            Assert.Contains("Ignored-Fields: utm_source", tagged.Headers);

            foreach (var cursor in (string[])["garbage", "garbage-garbage-", "-1"])
            {
                var lost = await SendAsync(site, list.CreateLine("after=" + cursor, id), body);
                Assert.True(lost.Status == 400 && lost["field"] == "after", $"{list.Path} {cursor}: {lost.Text}");
            }

            var person = await SendAsync(site, list.CreateLine("email=nobody", id), body);
            Assert.True(person.Status == 400 && person["code"] == "unknownFilter", $"{list.Path}: {person.Text}");
        }
    }

    private async Task<List<Operation>> ListOperationsAsync()
    {
        var document = JsonNode.Parse(await site.GetTextAsync("/api/openapi.json"))!;
        return
        [
            .. from path in document["paths"]!.AsObject()
            where path.Key.StartsWith("/api/", StringComparison.Ordinal)
            from method in path.Value!.AsObject()
            select new Operation(method.Key.ToUpperInvariant(), path.Key, method.Value!),
        ];
    }

    [GeneratedRegex(@"\{(\w+)\}")]
    private static partial Regex Parameter();

    private sealed record Operation(string Method, string Path, JsonNode Json)
    {
        private JsonNode Success => Json["responses"]!.AsObject().First().Value!;

        private JsonNode? Declared => Success["content"]?["application/json"]?["schema"];

        private JsonNode? Schema => Resolve(Declared);

        // An array, or an object that continues or whose name says that it holds one.
        public bool IsList =>
            Schema?["type"]?.ToString() == "array"
            || (Method == "GET" && Schema?["properties"]?["next"] is not null)
            || Declared?["$ref"]?.ToString() is [.., 'L', 'i', 's', 't'] or [.., 'P', 'a', 'g', 'e']
            || Schema?["properties"]?["hasMore"] is not null;

        public bool HasVersion => (Schema?["properties"]?["version"] ?? Schema?["properties"]?["revision"]) is not null;

        public bool Sends(string header) => Success["headers"]![header] is not null;

        public bool Takes(string name) =>
            Json["parameters"]!.AsArray().Any(one => (string?)Resolve(one)!["name"] == name);

        /// <summary>A request whose path passes the constraints of the route.</summary>
        public string CreateLine(string query, string? id = null)
        {
            var filler = id ?? new string('0', Path.StartsWith("/api/media", StringComparison.Ordinal) ? 32 : 16);
            return $"{Method} {Parameter().Replace(Path, part => part.Groups[1].Value == "id" ? filler : "1")}?{query}";
        }

        private JsonNode? Resolve(JsonNode? node) =>
            node?["$ref"]?.ToString().Split('/').Skip(1).Aggregate(Json.Root, (parent, name) => parent[name]!) ?? node;
    }
}
