using System.Collections;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;

namespace Broadsheet.Contracts;

/// <summary>
/// Carries the fields of a newer release from a stored value to the one that replaces it, at any depth. An edit needs
/// this if it builds its result from a request. An entry of a list is found by its identity, never by its position.
/// </summary>
public static class NewerFields
{
    // The first of these that an entry has tells it from the others in its list.
    private static readonly string[] Identities =
    [
        "id",
        "articleId",
        "article",
        "address",
        "mediaId",
        "path",
        "match",
        "time",
        "language",
        "name",
    ];

    private static JsonSerializerOptions Options => ExtensibleRecord.StoredJson;

    /// <summary>The next record with the unknown fields of the stored one; the same object if that has none.</summary>
    public static T Keep<T>(T? stored, T next)
        where T : ExtensibleRecord => (T)KeepInValue(stored, next);

    /// <summary>The same for a value that is stored as JSON text, whose types need not be extensible.</summary>
    public static string Serialize<T>(string? stored, T next)
    {
        if (stored is null)
            return JsonSerializer.Serialize(next, Options);
        // SerializeToNode would ignore case, and so fail on keys of a dictionary that differ only in that.
        var json = JsonNode.Parse(JsonSerializer.Serialize(next, Options))!;
        KeepInJson(JsonNode.Parse(stored), json, typeof(T));
        return json.ToJsonString(Options);
    }

    // Works on objects, because MongoDB's values would change their types on a way through JSON.
    private static object KeepInValue(object? stored, object next)
    {
        if (ReferenceEquals(stored, next) || !HasAny(stored))
            return next;
        if (stored is IEnumerable<ExtensibleRecord> entries)
            return KeepInList(entries, (IEnumerable<ExtensibleRecord>)next);
        if (IsOtherMedium(ToJson(stored!), ToJson(next)))
            return next;

        var copy = ((ExtensibleRecord)next).InheritFrom((ExtensibleRecord)stored!);
        foreach (var property in ListProperties(copy))
            if (property.Get!(copy) is { } value)
                property.Set!(copy, KeepInValue(property.Get(stored!), value));
        return copy is Article article ? article with { JoinedFrom = ((Article)stored!).JoinedFrom } : copy;
    }

    private static Array KeepInList(IEnumerable<ExtensibleRecord> stored, IEnumerable<ExtensibleRecord> next)
    {
        var known = GroupEntries(stored, entry => Identify(ToJson(entry)));
        var kept = new ArrayList();
        foreach (var entry in next)
            kept.Add(KeepInValue(TakeEntry(known, Identify(ToJson(entry))), entry));
        return kept.ToArray(stored.First().GetType());
    }

    private static bool HasAny(object? value) =>
        value switch
        {
            ExtensibleRecord { HasUnknownFields: true } or Article { JoinedFrom: not null } => true,
            ExtensibleRecord record => ListProperties(record).Any(property => HasAny(property.Get!(record))),
            IEnumerable<ExtensibleRecord> entries => entries.Any(HasAny),
            _ => false,
        };

    private static IEnumerable<JsonPropertyInfo> ListProperties(ExtensibleRecord record) =>
        Options
            .GetTypeInfo(record.GetType())
            .Properties.Where(property =>
                property is { Get: not null, Set: not null, PropertyType.IsValueType: false }
            );

    private static void KeepInJson(JsonNode? stored, JsonNode? next, Type type)
    {
        var shape = Options.GetTypeInfo(type);
        if (stored is JsonArray entries && next is JsonArray nextEntries && shape.ElementType is { } entryType)
        {
            var known = GroupEntries(entries.OfType<JsonObject>(), IdentifyKnown);
            foreach (var entry in nextEntries.OfType<JsonObject>())
                KeepInJson(TakeEntry(known, IdentifyKnown(entry)), entry, entryType);

            string IdentifyKnown(JsonObject entry) => Identify(ToJson(entry.Deserialize(entryType, Options)!));
        }
        if (stored is not JsonObject fields || next is not JsonObject nextFields || IsOtherMedium(fields, nextFields))
            return;
        foreach (var (name, value) in fields)
        {
            var fieldType = shape.ElementType ?? shape.Properties.FirstOrDefault(one => one.Name == name)?.PropertyType;
            if (fieldType is not null)
                KeepInJson(value, nextFields[name], fieldType);
            else if (shape.Kind == JsonTypeInfoKind.Object)
                nextFields.TryAdd(name, value?.DeepClone());
        }
    }

    private static bool IsOtherMedium(JsonNode stored, JsonNode next) =>
        stored["mediaId"] is { } id && !JsonNode.DeepEquals(id, next["mediaId"]);

    private static string Identify(JsonNode entry)
    {
        var name = entry is JsonObject fields ? Identities.FirstOrDefault(fields.ContainsKey) : null;
        return name is null ? entry.ToJsonString() : Identify(entry[name]!);
    }

    private static JsonNode ToJson(object value) => JsonSerializer.SerializeToNode(value, JsonDefaults.Options)!;

    private static Dictionary<string, Queue<T>> GroupEntries<T>(IEnumerable<T> entries, Func<T, string> identify) =>
        entries.GroupBy(identify).ToDictionary(same => same.Key, same => new Queue<T>(same));

    private static T? TakeEntry<T>(Dictionary<string, Queue<T>> known, string identity)
        where T : class => known.GetValueOrDefault(identity) is { Count: > 0 } same ? same.Dequeue() : null;
}
