using System.CommandLine;
using System.Net.Http.Json;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace Broadsheet.Tool;

/// <summary><c>broadsheet keys</c>: lists, creates and removes API keys.</summary>
internal static class KeysCommand
{
    // A server of an earlier release rejects fields that it does not know, even if they are null.
    private static readonly JsonSerializerOptions WithoutNulls = new()
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    public static Command Create()
    {
        var name = new Argument<string>("NAME") { Description = "Who or what uses the key" };
        var id = new Argument<string>("ID") { Description = "Id of the key, from broadsheet keys list" };
        var scopes = new Option<string[]>("--scope")
        {
            Description =
                "Scope of the key: read, write, kill, operate, members, subscribers or comments; by default all",
            Arity = ArgumentArity.OneOrMore,
            AllowMultipleArgumentsPerToken = true,
        };
        var sections = new Option<string[]>("--section")
        {
            Description = "Limit the key to a section and its subsections, like news/local; by default all",
            Arity = ArgumentArity.OneOrMore,
            AllowMultipleArgumentsPerToken = true,
        };
        var policy = new Option<string>("--policy")
        {
            Description = "Review policy for its articles: review-doubtful (default), review-all or explicit-only",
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
                    using var body = JsonContent.Create(
                        new
                        {
                            label = parsed.GetValue(name),
                            scopes = parsed.GetResult(scopes) is null ? null : parsed.GetValue(scopes),
                            sections = parsed.GetResult(sections) is null ? null : parsed.GetValue(sections),
                            policy = parsed.GetValue(policy),
                            profile = parsed.GetValue(profile),
                        },
                        options: WithoutNulls
                    );
                    var key = await site.PostAsync("/api/keys", body, cancellation);
                    if (parsed.GetValue(GlobalOptions.Json))
                        Output.WriteJson(key);
                    else
                        Console.WriteLine(key["key"]);
                    return 0;
                }
            ),
            new Command("remove", "Remove a key; it loses access at once") { id }.WithAction(
                async (site, parsed, cancellation) =>
                {
                    await site.DeleteAsync($"/api/keys/{Uri.EscapeDataString(parsed.GetValue(id)!)}", cancellation);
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
                Console.WriteLine(
                    $"{key!["id"], -14}{key["label"] ?? "(no name)", -40} "
                        + $"{string.Join(' ', key["scopes"]!.AsArray()), -28}"
                        + (key["sections"] is JsonArray sections ? $"in {string.Join(", ", sections)}  " : "")
                        + (key["policy"] is { } policy ? $"{policy}  " : "")
                        + (key["profile"] is { } profile ? $"profile {profile}  " : "")
                        + (
                            key["lastUsed"] is { } used
                                ? $"last used {Output.FormatTime(used.GetValue<DateTimeOffset>())}"
                                : ""
                        )
                );
        return 0;
    }
}
