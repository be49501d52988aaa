using System.Reflection;
using System.Text.Json.Serialization.Metadata;
using System.Text.RegularExpressions;
using Broadsheet.Api;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Followers;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.People;
using Broadsheet.Stores.Documents;
using Broadsheet.Tests.EndToEnd.Hosted;
using Broadsheet.Tests.EndToEnd.Library;
using Broadsheet.Tests.EndToEnd.Shapes;
using MassTransit;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Guarantees;

/// <summary>Walks the endpoints and collections of all modules, so that a new one cannot forget a guarantee.</summary>
public sealed class DeclarationTests(OneProcessSite site) : IClassFixture<OneProcessSite>
{
    // Search, the API's description and the 404 are open to all. The gateway does not forward /api/inner.
    private static readonly string[] WithoutKey = ["/api/search", "/api/openapi.json", "/api/{path}", "/api/inner/"];

    // Changes that a key whose work is all reviewed may make: they publish nothing by themselves.
    private static readonly string[] Private =
    [
        "DELETE /api/articles/{id}",
        "PATCH /api/media/{id}",
        "POST /api/articles",
        "POST /api/articles/{id}/kill",
        "POST /api/documents",
        "POST /api/media",
        "POST /api/media/documents",
        "POST /api/media/{id}/kill",
        "POST /api/preview",
        "POST /api/recordings",
        // It does what uploading the file again would do.
        "POST /api/recordings/{id}/conversion",
        "POST /api/subtitles",
        "POST /api/uploads",
        "PATCH /api/uploads/{id}",
        "DELETE /api/uploads/{id}",
    ];

    // Changes that name nothing of another section, or whose section only a valid body can tell.
    private static readonly string[] WithoutSection =
    [
        "POST /api/documents",
        "POST /api/drafts",
        "POST /api/media",
        "POST /api/media/documents",
        "POST /api/preview",
        "POST /api/recordings",
        "POST /api/recordings/{id}/conversion",
        "POST /api/subtitles",
        "POST /api/uploads",
        "PATCH /api/uploads/{id}",
        "DELETE /api/uploads/{id}",
        // Uploads belong to all sections. SectionLimitTests covers the words of articles.
        "PATCH /api/media/{id}",
        // Each comment or message has the section of its article. ModerationTests covers them.
        "POST /api/comments/decisions",
        "PUT /api/comments/messages/{id}/handled",
        "DELETE /api/comments/messages/{id}/handled",
        "DELETE /api/comments/messages/{id}",
    ];

    private static readonly Dictionary<string, object> Bodies = new()
    {
        ["POST /api/articles"] = new
        {
            headline = "Vote",
            body = "<p>Today.</p>",
            section = "Politics",
        },
        ["PUT /api/comments/threads/{id}"] = new { mode = "Hidden" },
        ["POST /api/site/pages"] = new { title = "Help", path = "politics/help" },
        ["POST /api/site/pages/{id}/merge"] = new { into = "politics.staff" },
        ["PUT /api/site/fronts/{id}/draft"] = new { slots = Array.Empty<object>() },
        ["POST /api/site/sections"] = new { name = "Council" },
        ["POST /api/site/topics"] = new { name = "Ferries" },
        ["POST /api/site/authors"] = new { name = "Bo Lind" },
        ["POST /api/site/sections/{id}/merge"] = new { into = "sport" },
        ["POST /api/site/topics/{id}/merge"] = new { into = "taxes" },
        ["POST /api/site/authors/{id}/merge"] = new { into = "eva-holm" },
        ["PUT /api/drafts/{id}/article"] = new { headline = "Rewritten" },
        ["POST /api/drafts/{id}/comments"] = new { text = "Why?" },
        ["PATCH /api/drafts/{id}/comments/{comment}"] = new { isResolved = true },
    };

    private IEnumerable<RouteEndpoint> Endpoints =>
        ((HostedProgram)site.Server)
            .Services.GetRequiredService<EndpointDataSource>()
            .Endpoints.OfType<RouteEndpoint>()
            // The gateway's own routes forward every method.
            .Where(endpoint => endpoint.Metadata.GetMetadata<IHttpMethodMetadata>() is not null);

    [Fact, Trait("level", "quick")]
    public void Every_endpoint_of_the_API_declares_its_rights()
    {
        var api = Endpoints.Where(endpoint => GetPath(endpoint).StartsWith("/api/", StringComparison.Ordinal)).ToList();
        Assert.True(api.Count > 150);
        Assert.Empty(
            from endpoint in api
            let path = GetPath(endpoint)
            where
                endpoint.Metadata.GetMetadata<EndpointRights>() is null
                && !IsNewsrooms(path)
                && !WithoutKey.Any(prefix => path.StartsWith(prefix, StringComparison.Ordinal))
            select path
        );
    }

    [Fact, Trait("level", "quick")]
    public void Every_consumer_declares_how_it_copes_with_lost_events()
    {
        var types = Directory
            .EnumerateFiles(AppContext.BaseDirectory, "Broadsheet.*.dll")
            .Where(path => !Path.GetFileName(path).Contains(".Tests."))
            .SelectMany(path => Assembly.LoadFrom(path).GetTypes())
            .ToLookup(type => type.Name);
        var consumers = types
            .SelectMany(same => same)
            .Where(type => !type.IsAbstract && type.IsAssignableTo(typeof(IConsumer)))
            .ToList();
        Assert.True(consumers.Count > 20);
        Assert.Empty(consumers.Where(consumer => !HasCatchUp(consumer)).Select(consumer => consumer.Name));

        bool HasCatchUp(Type consumer)
        {
            if (consumer.IsAssignableTo(typeof(WithdrawalConsumer)))
                return true;
            // Articles are followed in one way.
            if (
                consumer.IsAssignableTo(typeof(IConsumer<ArticlePublished>))
                || consumer.IsAssignableTo(typeof(IConsumer<ArticleWithdrawn>))
            )
                return false;
            var declared = consumer.GetCustomAttribute<CatchUpAttribute>();
            return declared?.By is { } name ? types.Contains(name) : declared?.NotNeeded is { Length: > 0 };
        }
    }

    [Fact, Trait("level", "quick")]
    public void Every_collection_declares_the_data_that_it_holds()
    {
        Assert.True(Collections.All.Count > 30);
        Assert.Empty(
            Collections.All.Where(collection => collection.Value is null).Select(collection => collection.Key)
        );
    }

    [Fact, Trait("level", "quick")]
    public void Every_collection_with_personal_data_has_a_rule_or_a_documented_reason()
    {
        var manual = File.ReadAllText(Path.Combine(TestEnvironment.Root, "docs/reference/personal-data.md"));
        var erasable = ((HostedProgram)site.Server).Services.GetServices<PersonalDataPart>().Select(part => part.Name);
        var personal = Collections.All.Where(one => one.Value!.Value.HasFlag(HeldData.Person)).Select(one => one.Key);

        Assert.Empty(personal.Except(erasable).Except(Collections.Reasons.Keys));
        Assert.All(Collections.Reasons, kept => Assert.Contains($"| `{kept.Key}` | {kept.Value} |", manual));
    }

    // The revision of the mirrors is that very count.
    [Fact, Trait("level", "quick")]
    public void No_document_has_the_field_in_which_MongoDB_counts_its_writes() =>
        Assert.Equal(
            ["MirrorRecord"],
            Collections
                .Schemas.Select(schema => schema.GetType().GenericTypeArguments[0])
                .Where(type => type.GetProperty("Revision") is not null)
                .Select(type => type.Name)
        );

    [Fact, Trait("level", "quick")]
    public void Every_type_in_a_stored_record_has_room_for_unknown_fields()
    {
        var stored = new HashSet<Type>();
        foreach (var schema in Collections.Schemas)
            Add(schema.GetType().GenericTypeArguments[0]);
        // The hand-written stores. NewerFieldTests edits such records.
        Add(Type.GetType("Broadsheet.Storage.Articles.StoredArticle, Broadsheet.Storage")!);
        Add(Type.GetType("Broadsheet.Storage.LivePosts.StoredLivePost, Broadsheet.Storage")!);
        Add(Type.GetType("Broadsheet.Ingestion.Sources.FeedSource, Broadsheet.Ingestion")!);
        Add(Type.GetType("Broadsheet.Admin.FailedMessages.FailedMessage, Broadsheet.Admin")!);

        Assert.Contains(typeof(Picture), stored);
        Assert.Empty(stored.Where(type => !type.IsAssignableTo(typeof(ExtensibleRecord))).Select(type => type.Name));

        void Add(Type type)
        {
            var json = ExtensibleRecord.StoredJson.GetTypeInfo(type);
            if (json.ElementType is { } element)
                Add(element);
            else if (json.Kind == JsonTypeInfoKind.Object && type.IsClass && stored.Add(type))
                foreach (var property in json.Properties)
                    Add(property.PropertyType);
        }
    }

    [Fact, Trait("level", "quick"), Trait("guards", "rights")]
    public async Task Every_change_is_closed_to_read_only_section_limited_and_reviewed_callers()
    {
        var ids = await CreatePoliticsAsync();
        const string Person = "On-Behalf-Of: Ann";
        var (reader, sport) = (
            await ApiCall.CreateKeyAsync(site, new { scopes = "read".Split() }),
            await ApiCall.CreateKeyAsync(site, new { sections = "Sport".Split() })
        );
        var reviewed = await ApiCall.CreateKeyAsync(site, new { policy = "review-all" });
        var open = new List<string>();
        foreach (var line in ListChanges("/api/"))
        {
            if (line != "POST /api/preview")
            {
                await CallAsync("read-only key", reader);
                await CallAsync("read-only person", Person, "On-Behalf-Scopes: read");
            }
            if (!WithoutSection.Contains(line))
            {
                await CallAsync("key for Sport", sport);
                await CallAsync("person in Sport", Person, "On-Behalf-Sections: sport");
            }
            // Drafts are private. Publishing one sends it to the article API, which reviews it.
            if (!Private.Contains(line) && !line.Contains("/api/drafts", StringComparison.Ordinal))
                await CallAsync("reviewed key", reviewed);

            async Task CallAsync(string caller, params string[] headers)
            {
                var body = TakesFile(line) ? TestPicture.CreateFile("") : Bodies.GetValueOrDefault(line, new { });
                if (line == "POST /api/comments")
                    body = new { articleId = ids["articles"], text = "Noted." };
                var reply = await ApiCall.SendAsync(site, Fill(line, ids), body, headers);
                if (reply.Status != 403)
                    open.Add($"{line} by a {caller}: {reply.Status} {reply.Text}");
            }
        }
        Assert.True(open is [], string.Join('\n', open));
    }

    [Fact, Trait("level", "quick")]
    public async Task No_form_of_the_newsroom_changes_another_section_or_lets_a_writer_change_the_site()
    {
        var ids = await CreatePoliticsAsync();
        using var editor = await NewsroomClient.CreateAsync(site, "editor", "sport");
        using var writer = await NewsroomClient.CreateAsync(site, "writer", "sport");
        string[] reads =
        [
            $"/api/articles/{ids["articles"]}/versions",
            $"/api/drafts/{ids["drafts"]}",
            "/api/site/pages",
            "/api/site/sections",
            "/api/site/fronts",
            "/api/site/settings",
            "/api/site/redirects",
            "/api/media",
            "/api/keys",
        ];
        var before = await Task.WhenAll(reads.Select(ReadAsync));
        (string, string)[] fields =
        [
            ("version", "1"),
            ("seen", "1-published"),
            ("name", "Renamed"),
            ("title", "Renamed"),
            ("reason", "Wrong"),
            ("into", "sport"),
            ("action", "hide"),
            ("confirm", "on"),
        ];
        var lines = ListChanges("/newsroom/")
            .Where(line =>
                line.Contains('{')
                && line != "POST /newsroom/media/{id}"
                && !line.Contains("/account", StringComparison.Ordinal)
            )
            .ToList();
        Assert.True(lines.Count > 40);
        foreach (
            var (person, line) in new[] { editor, writer }.SelectMany(_ => lines, (person, line) => (person, line))
        )
        {
            var (method, path) = (new HttpMethod(line.Split(' ')[0]), Fill(line, ids).Split(' ')[1]);
            using var response = path.Contains("/api/", StringComparison.Ordinal)
                ? await person.SendAsync(method, path, Bodies.GetValueOrDefault(line.Replace("/newsroom", ""), new { }))
                : await person.PostFormAsync(path, fields);
            Assert.True((int)response.StatusCode < 500, $"{line}: {response.StatusCode}");
        }
        await site.SettleAsync();
        Assert.Equal(before, await Task.WhenAll(reads.Select(ReadAsync)));

        // Reading is a use of the key, whose time is saved now and then.
        async Task<string> ReadAsync(string path) =>
            Regex.Replace(await site.Operator.GetStringAsync(path), "\"lastUsed\":[^,]+,", "");
    }

    private static bool TakesFile(string line) =>
        !line.StartsWith("DELETE ", StringComparison.Ordinal)
        && line.Split('/')[^1] is "photo" or "media" or "sources.opml";

    private static bool IsNewsrooms(string path) => path.Split('/') is [_, "api", "drafts" or "people" or "audit", ..];

    private static string GetPath(RouteEndpoint endpoint) =>
        Regex.Replace(endpoint.RoutePattern.RawText!, @"\{\**(\w+)[^/]*\}", "{$1}").TrimEnd('/');

    private List<string> ListChanges(string prefix) =>
        [
            .. from endpoint in Endpoints
            let path = GetPath(endpoint)
            where
                path.StartsWith(prefix, StringComparison.Ordinal)
                && !WithoutKey.Any(open => path.StartsWith(open, StringComparison.Ordinal))
            from method in endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()!.HttpMethods
            where method != "GET"
            select $"{method} {path}",
        ];

    // An id follows the name of its kind. Other values need not exist, because the right is checked first.
    private static string Fill(string line, Dictionary<string, string> ids) =>
        Regex.Replace(
            Regex.Replace(line, @"(\w+)/\{id\}", match =>
                $"{match.Groups[1]}/{ids.GetValueOrDefault(match.Groups[1].Value, "1")}"
            ),
            @"\{\w+\}",
            "1"
        );

    private async Task<Dictionary<string, string>> CreatePoliticsAsync()
    {
        var recording = await ApiCall.UploadRecordingAsync(site);
        var article = await site.PostArticleAsync(
            new
            {
                guid = "budget",
                headline = "Budget passed",
                body = "<p>Narrowly.</p>",
                language = "en",
                section = "Politics",
                topics = "Budget,Taxes".Split(','),
                bylines = "Ada Berg,Eva Holm".Split(','),
                audio = new[] { new { address = recording["url"] } },
            }
        );
        await site.PostArticleAsync(
            new
            {
                guid = "race",
                headline = "Race won",
                body = "<p>Easily.</p>",
                language = "en",
                section = "Sport",
            }
        );
        await ApiCall.SendAsync(site, "POST /api/site/pages", new { title = "Staff", path = "politics/staff" });
        await site.SettleAsync();
        var draft = await ApiCall.SendAsync(site, "POST /api/drafts", new { articleId = article });
        return new()
        {
            ["articles"] = article,
            ["threads"] = article,
            ["blogs"] = article,
            ["live"] = article,
            ["inbox"] = article,
            ["drafts"] = draft["id"]!,
            ["recordings"] = recording["id"]!,
            ["media"] = recording["id"]!,
            ["pages"] = "politics.staff",
            ["fronts"] = "section.politics",
            ["sections"] = "politics",
            ["topics"] = "budget",
            ["authors"] = "ada-berg",
        };
    }
}
