using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace Broadsheet.Contracts;

/// <summary>
/// A stored record that carries the fields which this release does not know, so that it writes them back for the newer
/// release that has added them. A <c>with</c> expression keeps them. They are in no comparison, response or event.
/// </summary>
public abstract record ExtensibleRecord
{
    /// <summary>The name of the field that holds them, for the class map of MongoDB.</summary>
    public const string FieldName = nameof(unknownFields);

    private IDictionary<string, object>? unknownFields;

    /// <summary>The JSON options of stores: <see cref="JsonDefaults"/>, with unknown fields read and written.</summary>
    public static JsonSerializerOptions StoredJson { get; } =
        new(JsonDefaults.Options)
        {
            TypeInfoResolver = new DefaultJsonTypeInfoResolver { Modifiers = { AddUnknownFields } },
        };

    /// <summary>Copies a record without unknown fields at any depth. They may hold what is being erased.</summary>
    public static T DropUnknownFields<T>(T record)
    {
        var json = JsonSerializer.SerializeToUtf8Bytes(record, JsonDefaults.Options);
        return JsonSerializer.Deserialize<T>(json, JsonDefaults.Options)!;
    }

    internal bool HasUnknownFields => unknownFields is { Count: > 0 };

    /// <summary>A copy that has the unknown fields of another record, unless this one has its own.</summary>
    internal ExtensibleRecord InheritFrom(ExtensibleRecord stored) =>
        this with
        {
            unknownFields = HasUnknownFields ? unknownFields : stored.unknownFields,
        };

    public virtual bool Equals(ExtensibleRecord? other) => EqualityContract == other?.EqualityContract;

    public override int GetHashCode() => 0;

    private static void AddUnknownFields(JsonTypeInfo type)
    {
        if (type.Kind != JsonTypeInfoKind.Object || !type.Type.IsAssignableTo(typeof(ExtensibleRecord)))
            return;

        var property = type.CreateJsonPropertyInfo(typeof(IDictionary<string, object>), FieldName);
        property.IsExtensionData = true;
        property.Get = record => ((ExtensibleRecord)record).unknownFields;
        property.Set = (record, fields) =>
            ((ExtensibleRecord)record).unknownFields = (IDictionary<string, object>?)fields;
        type.Properties.Add(property);
    }
}
