using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;

namespace Broadsheet.Tests.EndToEnd.Description;

/// <summary>Gives a schema and its fields the summaries of its type.</summary>
internal static class SchemaText
{
    public static JsonObject Describe(JsonObject schema, Type type)
    {
        var summary = SourceSummaries.Find(type);
        if (type.IsEnum)
            summary += DescribeValues(type);
        if (summary is not null)
            schema.Insert(0, "description", summary);

        if (schema["properties"] is not JsonObject fields)
            return schema;
        foreach (var property in JsonSerializerOptions.Web.GetTypeInfo(type).Properties)
        {
            if (!fields.TryGetPropertyValue(property.Name, out var field))
                continue;
            // A field that takes any JSON has the schema true.
            var described = field as JsonObject ?? [];
            if (field is not JsonObject)
                fields[property.Name] = described;
            var member = (MemberInfo)property.AttributeProvider!;
            if (SourceSummaries.Find(member.DeclaringType!, member.Name) is { } text)
                described.Insert(0, "description", text);
        }
        return schema;
    }

    private static string DescribeValues(Type type)
    {
        var lines = Enum.GetNames(type).Select(name => $"- `{ToJson(name)}`: {SourceSummaries.Find(type, name)}");
        return "\n\n" + string.Join('\n', lines);

        string ToJson(string name) =>
            JsonSerializer.Serialize(Enum.Parse(type, name), type, JsonDefaults.Options).Trim('"');
    }
}
