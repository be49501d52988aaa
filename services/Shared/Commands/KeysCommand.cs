using System.CommandLine;
using System.Net.Http.Json;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace Broadsheet.Commands;

/// <summary><c>broadsheet keys</c>: lists, creates and removes API keys.</summary>
internal static class KeysCommand
{
    // A server of an earlier release rejects fields that it does not know, even if they are null.
    private static readonly JsonSerializerOptions WithoutNulls = new()
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    // They tell a further scope from the key's name. The site checks the scopes, because a later release may have more.
    private static readonly string[] KnownScopes =
    [
        "read",
        "write",
        "kill",
        "operate",
        "members",
        "subscribers",
        "comments",
    ];

    public static Command Create()
    {
        var name = new Argument<string>("NAME") { Description = "Who or what uses the key" };
        var id = new Argument<string>("ID") { Description = "Id of the key, from broadsheet keys list" };
        var scopes = new Option<string[]>("--scope")
        {
            Description = $"Scope of the key: {string.Join(", ", KnownScopes)}; at least one is required",
            HelpName = "scope",
            Arity = ArgumentArity.OneOrMore,
            AllowMultipleArgumentsPerToken = true,
        };
        scopes.CompletionSources.Add(KnownScopes);
        var sections = new Option<string[]>("--section")
        {
            Description = "Limit the key to a section and its subsections, like news/local; by default all",
            Arity = ArgumentArity.OneOrMore,
            AllowMultipleArgumentsPerToken = true,
        };
        var policy = new Option<string>("--policy")
        {
            Description =
                "Review policy: explicit-only, review-doubtful or review-all. Without one, only articles in JSON "
                + "and saved pages are published at once",
        };
        var profile = new Option<string>("--profile")
        {
            Description = "Agency whose conventions its articles follow, like ap or dpa; by default none",
        };
        return new Command("keys", "List, create and remove API keys")
        {
            new Command("list", "List all keys, without the keys themselves").WithAction(ListAsync),
            new Command("add", "Create a key and print it; it is never shown again")
            {
                name,
                scopes,
                sections,
                policy,
                profile,
            }.WithAction(
                async (site, parsed, cancellation) =>
                {
                    if (parsed.GetResult(scopes) is null)
                        throw new CommandException(
                            $"Say what the key may do with --scope, and some of: {string.Join(", ", KnownScopes)}."
                        );
                    using var body = JsonContent.Create(
                        new
                        {
                            label = parsed.GetValue(name),
                            scopes = parsed.GetValue(scopes),
                            sections = parsed.GetResult(sections) is null ? null : parsed.GetValue(sections),
                            policy = parsed.GetValue(policy),
                            profile = parsed.GetValue(profile),
                        },
                        options: WithoutNulls
                    );
                    var key = await site.PostAsync("/api/keys", body, cancellation);
                    if (parsed.GetValue(GlobalOptions.Json))
                    {
                        Output.WriteJson(key);
                        return 0;
                    }
                    Console.WriteLine(key["key"]);
                    // Scripts read the key from the standard output.
                    Console.Error.WriteLine(DescribeRights(key));
                    return 0;
                }
            ),
            new Command("remove", "Remove a key; it loses access at once") { id }.WithAction(
                async (site, parsed, cancellation) =>
                {
                    await site.DeleteAsync($"/api/keys/{Uri.EscapeDataString(parsed.GetValue(id)!)}", cancellation);
                    if (parsed.GetValue(GlobalOptions.Json))
                        Output.WriteAsJson(new { removed = parsed.GetValue(id) });
                    else
                        Console.WriteLine("The key was removed.");
                    return 0;
                }
            ),
        };
    }

    private static async Task<int> ListAsync(SiteClient site, ParseResult parsed, CancellationToken cancellation)
    {
        var keys = (JsonArray)await site.GetAsync("/api/keys", cancellation);
        if (parsed.GetValue(GlobalOptions.Json))
            Output.WriteJson(keys);
        else
            foreach (var key in keys)
                Console.WriteLine(FormatRow(key!));
        return 0;
    }

    private static string DescribeRights(JsonNode key)
    {
        var scopes = string.Join(", ", key["scopes"]!.AsArray());
        var sections = key["sections"] is JsonArray limited ? string.Join(", ", limited) : "all";
        return $"Created the key “{key["label"]}” with the id {key["id"]}. Scopes: {scopes}. Sections: {sections}.";
    }

    private static string FormatRow(JsonNode key)
    {
        var label = key["label"] ?? "(no name)";
        var scopes = string.Join(' ', key["scopes"]!.AsArray());
        List<string> columns = [$"{key["id"], -13} {label, -40} {scopes, -26}"];
        if (key["sections"] is JsonArray sections)
            columns.Add($"in {string.Join(", ", sections)}");
        if (key["policy"] is { } policy)
            columns.Add($"{policy}");
        if (key["profile"] is { } profile)
            columns.Add($"profile {profile}");
        if (key["lastUsed"] is { } used)
            columns.Add($"last used {Output.FormatTime(used.GetValue<DateTimeOffset>())}");
        return string.Join("  ", columns);
    }
}
