using System.CommandLine;
using System.Text.Json.Nodes;

namespace Broadsheet.Commands;

/// <summary>
/// <c>broadsheet failed</c>: lists messages that could not be handled, sends them again or drops them.
/// </summary>
internal static class FailedCommand
{
    public static Command Create() =>
        new("failed", "List, retry or drop messages that could not be handled")
        {
            new Command("list", "List failed messages by cause; exit code 1 if there are any").WithAction(ListAsync),
            CreateShow(),
            CreateChange("retry", "Retry messages after the cause is fixed", HttpMethod.Post, "sent again"),
            CreateChange(
                "drop",
                "Drop messages; articles that were never stored are lost",
                HttpMethod.Delete,
                "dropped"
            ),
        };

    private static Command CreateShow()
    {
        var id = new Argument<string>("ID") { Description = "Id of a message" };
        return new Command("show", "Show a failed message with its event and stack trace") { id }.WithAction(
            async (site, parsed, cancellation) =>
            {
                var message = await site.GetAsync($"/api/failed/{Escape(parsed.GetValue(id)!)}", cancellation);
                if (parsed.GetValue(GlobalOptions.Json))
                {
                    Output.WriteJson(message);
                    return 0;
                }
                Console.WriteLine($"{message["consumer"]} could not handle {message["event"] ?? "a message"}.");
                Console.WriteLine($"Article: {message["articleId"]} {message["headline"]}");
                Console.WriteLine($"Reason:  {message["reason"]}\n");
                Console.WriteLine(message["content"]?["details"]);
                Console.WriteLine($"\n{message["content"]?["body"]}");
                return 0;
            }
        );
    }

    private static Command CreateChange(string name, string description, HttpMethod method, string done)
    {
        var id = new Argument<string?>("ID") { Description = "Id of a message", Arity = ArgumentArity.ZeroOrOne };
        var group = new Option<string?>("--group") { Description = "All messages with one cause", HelpName = "ID" };
        var all = new Option<bool>("--all") { Description = "All failed messages" };
        var command = new Command(name, description) { id, group, all };
        command.Validators.Add(result =>
        {
            var given =
                (result.GetResult(id)?.Tokens.Count > 0 ? 1 : 0)
                + (result.GetResult(group) is null ? 0 : 1)
                + (result.GetResult(all) is null ? 0 : 1);
            if (given != 1)
                result.AddError("Give the id of a message, --group ID or --all.");
        });
        return command.WithAction(
            async (site, parsed, cancellation) =>
            {
                var chosen = parsed.GetValue(group) ?? parsed.GetValue(id);
                var path = chosen is null ? "/api/failed" : $"/api/failed/{Escape(chosen)}";
                var result =
                    method == HttpMethod.Post
                        ? await site.PostAsync(path + "/retry", null, cancellation)
                        : await site.DeleteAsync(path, cancellation);
                if (parsed.GetValue(GlobalOptions.Json))
                    Output.WriteJson(result);
                else
                    Console.WriteLine($"{Output.Count(result["messages"]!.GetValue<int>(), "message")} {done}.");
                return 0;
            }
        );
    }

    private static async Task<int> ListAsync(SiteClient site, ParseResult parsed, CancellationToken cancellation)
    {
        var groups = (JsonArray)await site.GetAsync("/api/failed", cancellation);
        if (parsed.GetValue(GlobalOptions.Json))
            Output.WriteJson(groups);
        else if (groups.Count == 0)
            Console.WriteLine("There are no failed messages.");
        else
            foreach (var group in groups)
                Write(group!);
        return groups.Count == 0 ? 0 : 1;
    }

    private static void Write(JsonNode group)
    {
        Console.WriteLine(
            $"Group {group["id"]}: {Output.Count(group["count"]!.GetValue<int>(), "message")} in {group["consumer"]}, "
                + $"first {Output.FormatTime(group["firstFailed"]!.GetValue<DateTimeOffset>())}, "
                + $"last {Output.FormatTime(group["lastFailed"]!.GetValue<DateTimeOffset>())}"
        );
        Console.WriteLine($"  {group["exception"]}: {group["reason"]}");
        foreach (var message in group["messages"]!.AsArray())
            Console.WriteLine($"  {message!["id"]}  article {message["articleId"]}  {message["headline"]}");
    }

    private static string Escape(string id) => Uri.EscapeDataString(id);
}
