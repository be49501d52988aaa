using System.Text.Json.Nodes;

namespace Broadsheet.Web;

/// <summary>Finds the fields that declarations name.</summary>
internal static class JsonFields
{
    /// <summary>The value at a path such as <c>sponsor.id</c>; null if it is absent.</summary>
    public static JsonNode? Find(JsonNode? json, string path) =>
        path.Split('.').Aggregate(json, (parent, name) => parent?[name]);
}
