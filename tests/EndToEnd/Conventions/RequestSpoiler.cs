using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Broadsheet.Tests.EndToEnd.Conventions;

/// <summary>Makes faulty variants of a valid request. The same seed gives the same names and values.</summary>
internal sealed class RequestSpoiler(string seed)
{
    private static readonly string[] Values =
    [
        "true",
        "false",
        "0",
        "\"\"",
        "\"2071-05-17T09:00:00Z\"",
        "[1]",
        "{\"a\":1}",
    ];

    private readonly Random random = new(BitConverter.ToInt32(SHA256.HashData(Encoding.UTF8.GetBytes(seed))));

    /// <summary>
    /// Lines of <c>writes.txt</c>, each with the name that its rejection must have: one with a random parameter, one
    /// with a random field in each object, and one with each value replaced by one of a type that it cannot have.
    /// </summary>
    public IEnumerable<(string Request, string Name)> Spoil(string request, bool hasOwnJson)
    {
        var parts = request.Split(' ', 3);
        var parameter = CreateName();
        var separator = parts[1].Contains('?') ? '&' : '?';
        yield return ($"{parts[0]} {parts[1]}{separator}{parameter}=1 {parts.ElementAtOrDefault(2)}", parameter);
        if (!hasOwnJson)
            yield break;

        var body = parts.ElementAtOrDefault(2) ?? "{}";
        for (var index = 0; index < ListNodes(JsonNode.Parse(body)!).Count(); index++)
        {
            var root = JsonNode.Parse(body)!;
            var node = ListNodes(root).ElementAt(index);
            var name = node is JsonObject target ? AddField(target) : SpoilValue(node);
            if (name is not null)
                yield return ($"{parts[0]} {parts[1]} {root.ToJsonString()}", name);
        }
    }

    private string AddField(JsonObject target)
    {
        var name = CreateName();
        target.Insert(random.Next(target.Count + 1), name, JsonNode.Parse(Values[random.Next(Values.Length)]));
        return name;
    }

    // A text may stand for a list of names, and a number may be in quotes, so neither of those would be a fault.
    private string? SpoilValue(JsonNode node)
    {
        if (node.Parent is null)
            return null;
        var name = node.GetPath().Split('.')[^1].Split('[')[0].TrimStart('$');
        string[] others = node.GetValueKind() is JsonValueKind.True or JsonValueKind.False
            ? ["\"perhaps\"", "[[]]", "7"]
            : ["true", "[[true]]", "{\"a\":[]}"];
        var other = others[random.Next(node is JsonArray ? 2 : others.Length)];
        node.ReplaceWith(JsonNode.Parse(other));
        return name;
    }

    private string CreateName() => "q" + random.GetString("abcdefghijklmnopqrstuvwxyz_", random.Next(5, 12));

    private static IEnumerable<JsonNode> ListNodes(JsonNode node)
    {
        var children = node switch
        {
            JsonObject fields => fields.Select(field => field.Value),
            JsonArray items => items,
            _ => [],
        };
        return children.OfType<JsonNode>().SelectMany(ListNodes).Prepend(node);
    }
}
