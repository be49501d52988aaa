using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Members;

/// <summary>The objects of a Stripe account. Events wait in <see cref="Events"/> until a test delivers them.</summary>
public abstract class FakeStripeObjects(Func<DateTimeOffset> clock)
{
    public const string Key = "sk_test_fake";
    public const string RestrictedKey = "rk_test_fake";
    public const string ReadOnlyKey = "rk_test_reads";
    public const string Secret = "whsec_fake";

    public List<string> Events { get; } = [];

    protected Lock Gate { get; } = new();

    protected OrderedDictionary<string, JsonObject> Objects { get; } = [];

    protected long Now => clock().ToUnixTimeSeconds();

    /// <summary>An object by its id. Changing it causes no event.</summary>
    public JsonObject this[JsonNode? id]
    {
        get
        {
            lock (Gate)
                return Objects[(string)id!];
        }
    }

    public static string GetId(JsonNode subject) => (string)subject["id"]!;

    public static string Sign(string json, DateTimeOffset time)
    {
        var signed = Encoding.UTF8.GetBytes($"{time.ToUnixTimeSeconds()}.{json}");
        return $"t={time.ToUnixTimeSeconds()},v1="
            + Convert.ToHexStringLower(HMACSHA256.HashData(Encoding.UTF8.GetBytes(Secret), signed));
    }

    public List<JsonObject> List(string kind, string field = "", string? value = null)
    {
        lock (Gate)
            return
            [
                .. Objects.Values.Where(one =>
                    (string?)one["object"] == kind && (value is null || (string?)one[field] == value)
                ),
            ];
    }

    public string AddCustomer(string? email) => GetId(Add("cus", "customer", new { email }));

    /// <summary>Sets fields of an object, and queues an event in an older version of the API.</summary>
    public JsonObject Change(JsonObject subject, string type, object fields)
    {
        lock (Gate)
        {
            foreach (var (name, value) in ToJson(fields))
                subject[name] = value?.DeepClone();
            Events.Add(
                JsonSerializer.Serialize(
                    new
                    {
                        id = $"evt_{Guid.NewGuid():N}",
                        api_version = "2020-08-27",
                        type,
                        data = new { @object = subject },
                    }
                )
            );
            return subject;
        }
    }

    /// <summary>Takes the waiting events.</summary>
    public string[] TakeEvents()
    {
        lock (Gate)
        {
            string[] waiting = [.. Events];
            Events.Clear();
            return waiting;
        }
    }

    public JsonObject Add(string prefix, string kind, object fields)
    {
        var added = ToJson(fields);
        added["id"] ??= $"{prefix}_{Guid.NewGuid():N}";
        added["object"] = kind;
        added["created"] = Now;
        lock (Gate)
            Objects[GetId(added)] = added;
        return added;
    }

    protected static JsonObject ToJson(object value) => JsonSerializer.SerializeToNode(value)!.AsObject();
}
