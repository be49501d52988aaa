using System.Reflection;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Formats;
using Broadsheet.Formats.Articles;
using Broadsheet.Newsroom;
using Broadsheet.Webhooks;

namespace Broadsheet.Tests.EndToEnd.Description;

/// <summary>
/// Types the JSON that the code keeps as a plain object, because it must tell null from absent or passes it on. Each
/// schema is derived from a generated one, so it follows that type's fields and summaries.
/// </summary>
internal static class DerivedSchemas
{
    private const string Json = "application/json";

    // Programs with a generated client name these schemas.
    private static readonly Dictionary<string, string> EarlierNames = new()
    {
        ["Answer"] = "SearchResponse",
        ["Hit"] = "ArticleHit",
        ["BroughtPicture"] = "UploadedPicture",
        ["FoundFeed"] = "FeedCandidate",
        ["TakenArticle"] = "RecentArticle",
    };

    /// <summary>Types that no endpoint declares.</summary>
    public static IEnumerable<Type> ListTypes() =>
        [typeof(ArticleLineResult), FindWebhookType("Article"), FindWebhookType("Post"), FindWebhookType("Member")];

    /// <summary>The name that the document gives a type.</summary>
    public static string Rename(string name) =>
        name switch
        {
            "DraftReport" => "Draft",
            "DraftVersionReport" => "DraftVersion",
            _ => name,
        };

    public static void Add(JsonObject document)
    {
        var schemas = document["components"]!["schemas"]!.AsObject();
        var paths = document["paths"]!;
        AddPatches(schemas, paths);
        AddDraftContent(schemas, paths);
        AddSubmission(schemas, paths["/api/articles"]!["post"]!["responses"]!);
        AddWebhooks(schemas, document);
        paths["/api/articles/{id}/diff"]!["get"]!["responses"]!["200"]!["content"]!["text/html"] = new JsonObject
        {
            ["schema"] = new JsonObject { ["type"] = "string" },
        };
        foreach (var (earlier, name) in EarlierNames)
        {
            schemas[earlier] = Refer(name);
            schemas[earlier]!["description"] = $"Another name of `{name}`.";
        }
    }

    private static void AddPatches(JsonObject schemas, JsonNode paths)
    {
        foreach (
            var (name, path, method) in new[]
            {
                ("ArticlePatch", "/api/articles/{id}", "patch"),
                ("PlanRequest", "/api/articles/{id}/plans", "post"),
            }
        )
        {
            // The frame has the fields that only a patch has.
            var fields = schemas[name]!["properties"]!.AsObject();
            CopyFields(schemas["ArticleRequest"]!, fields, field => field != "guid");
            SetBody(paths[path]![method]!, name);
        }
        CopyFields(schemas["ArticlePatch"]!, schemas["PlanRequest"]!["properties"]!.AsObject(), _ => true);
        SetType(schemas["ReviewRequest"]!, "changes", "ArticlePatch");
    }

    private static void AddDraftContent(JsonObject schemas, JsonNode paths)
    {
        var draft = typeof(NewsroomService).Assembly.GetType("Broadsheet.Newsroom.Drafts.DraftArticle")!;
        var content = (IReadOnlyList<string>)draft.GetField("Fields")!.GetValue(null)!;
        CopyFields(schemas["ArticleRequest"]!, schemas["DraftArticle"]!["properties"]!.AsObject(), content.Contains);
        SetBody(paths["/api/drafts/{id}/article"]!["put"]!, "DraftArticle");
        foreach (var owner in (string[])["Draft", "DraftVersion", "NewDraft"])
            SetType(schemas[owner]!, "article", "DraftArticle");
        SetType(schemas["PublishOrder"]!, "note", "NoteRequest");
        // The newsroom passes on the response of GET /api/articles/{id}.
        SetType(schemas["PublishCheck"]!, "current", "ArticleReceipts");
        schemas.Remove("ArticleDetails");
    }

    // Generators for typed languages give an operation one result, whatever its status.
    private static void AddSubmission(JsonObject schemas, JsonNode responses)
    {
        var fields = schemas["SubmittedArticle"]!["properties"]!.AsObject();
        CopyFields(schemas["AcceptedArticle"]!, fields, _ => true);
        CopyFields(schemas["ArticleState"]!, fields, _ => true);
        foreach (var status in (string[])["200", "202"])
            responses[status]!["content"]![Json]!["schema"] = Refer("SubmittedArticle");
        responses["200"]!["content"]![ArticleFile.LinesMediaType] = new JsonObject
        {
            ["schema"] = Refer(nameof(ArticleLineResult)),
        };
    }

    private static void AddWebhooks(JsonObject schemas, JsonObject document)
    {
        var message = FindWebhookType("Message");
        var types =
            (IReadOnlyList<string>)
                message.GetField("Types", BindingFlags.Static | BindingFlags.Public)!.GetValue(null)!;
        foreach (var (subject, item) in document["webhooks"]!.AsObject())
        {
            var data = "Webhook" + char.ToUpperInvariant(subject[0]) + subject[1..];
            var names = types.Where(type => type.StartsWith(subject + ".", StringComparison.Ordinal));
            var schema = new JsonObject
            {
                ["type"] = "object",
                ["required"] = new JsonArray("type", "timestamp", "data"),
                ["properties"] = new JsonObject
                {
                    ["type"] = new JsonObject { ["type"] = "string", ["enum"] = new JsonArray([.. names]) },
                    ["timestamp"] = new JsonObject { ["type"] = "string", ["format"] = "date-time" },
                    ["data"] = Refer(data),
                },
            };
            schemas[data + "Message"] = SchemaText.Describe(schema, message);
            SetBody(item!["post"]!, data + "Message");
        }
    }

    private static Type FindWebhookType(string subject) =>
        typeof(WebhooksModule).Assembly.GetType("Broadsheet.Webhooks.Webhook" + subject, throwOnError: true)!;

    private static void CopyFields(JsonNode source, JsonObject target, Func<string, bool> isWanted)
    {
        foreach (var (name, field) in source["properties"]!.AsObject().Where(field => isWanted(field.Key)))
            target.TryAdd(name, field!.DeepClone());
    }

    private static void SetBody(JsonNode operation, string schema)
    {
        foreach (var (_, body) in operation["requestBody"]!["content"]!.AsObject())
            body!["schema"] = Refer(schema);
    }

    private static void SetType(JsonNode owner, string field, string schema)
    {
        var typed = Refer(schema);
        typed["description"] = owner["properties"]![field]!["description"]?.DeepClone();
        owner["properties"]![field] = typed;
    }

    private static JsonObject Refer(string schema) => OperationWriter.Refer("schemas", schema);
}
