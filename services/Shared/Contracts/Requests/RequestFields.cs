using System.Collections.Concurrent;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace Broadsheet.Contracts;

/// <summary>
/// Rejects the fields of a request that its type does not have, at any depth. Any of them may be meant to hold
/// something back, and no list of names can tell which.
/// </summary>
public static class RequestFields
{
    /// <summary>The code of every rejection of input that would otherwise be ignored.</summary>
    public const string ProblemCode = "ignoredInput";

    private const int MaxName = 60;

    private static readonly ConcurrentDictionary<Type, JsonShape> Shapes = new();

    /// <summary>
    /// The problem of the first unknown field, with its path and the nearest known name; null if none.
    /// </summary>
    /// <param name="request">The type of the request.</param>
    /// <param name="json">The request as it was sent.</param>
    /// <param name="ignored">Gets the paths of the read-only fields, see <see cref="SentBackAttribute"/>.</param>
    /// <param name="path">The path of the request within a larger body.</param>
    public static Problem? Check(Type request, JsonElement json, List<string>? ignored = null, string path = "")
    {
        var shape = GetShape(request);
        var response = shape.SentBack is { } type ? GetShape(type) : null;
        var isSentBack =
            json.ValueKind == JsonValueKind.Object
            && response?.Required.All(name => json.TryGetProperty(name, out _)) == true;
        return Check(shape, isSentBack ? response : null, json, path, ignored);
    }

    /// <summary>The problem of a field or a query parameter that does not exist.</summary>
    /// <param name="path">The path of its parent; empty at the top.</param>
    /// <param name="name">Its name as it was sent.</param>
    /// <param name="known">The names that exist there.</param>
    /// <param name="kind">The word for it in the message.</param>
    public static Problem DescribeUnknown(string path, string name, IEnumerable<string> known, string kind = "field")
    {
        name = string.Concat(name.EnumerateRunes().Take(MaxName));
        var typed = name.ToUpperInvariant();
        var nearest = known.MinBy(one => EditDistance.Count(typed, one.ToUpperInvariant()));
        var field = Join(path, name);
        var advice = nearest is null ? "Leave it out." : $"The nearest known name is {nearest}.";
        return new($"{field}: there is no such {kind}, so nothing was changed. {advice}")
        {
            Code = ProblemCode,
            Field = field,
            Arguments = nearest is null ? null : new Dictionary<string, object?> { ["nearest"] = nearest },
        };
    }

    private static Problem? Check(
        JsonShape shape,
        JsonShape? response,
        JsonElement json,
        string path,
        List<string>? ignored
    )
    {
        if (json.ValueKind == JsonValueKind.Object && shape.Kind == JsonTypeInfoKind.Object)
            return CheckObject(shape, response, json, path, ignored);
        if (shape.Item is null || json.ValueKind is not (JsonValueKind.Array or JsonValueKind.Object))
            return null;
        // A list of names may have objects with a name, as a stored article's bylines do.
        var item = GetShape(shape.Item == typeof(string) ? typeof(Byline) : shape.Item);
        if (item.Kind == JsonTypeInfoKind.None)
            return null;
        var responseItem = response?.Item is { } type ? GetShape(type) : null;
        var entries =
            json.ValueKind == JsonValueKind.Array
                ? json.EnumerateArray().Select((value, index) => (Path: $"{path}[{index}]", Value: value))
                : json.EnumerateObject().Select(entry => (Path: Join(path, entry.Name), entry.Value));
        return entries
            .Select(entry => Check(item, responseItem, entry.Value, entry.Path, ignored))
            .FirstOrDefault(problem => problem is not null);
    }

    private static Problem? CheckObject(
        JsonShape shape,
        JsonShape? response,
        JsonElement json,
        string path,
        List<string>? ignored
    )
    {
        foreach (var field in json.EnumerateObject())
        {
            var name = field.Name;
            var returned = response?.Fields.GetValueOrDefault(name);
            if (shape.Fields.TryGetValue(name, out var type))
            {
                var inResponse = returned is null ? null : GetShape(returned);
                if (Check(GetShape(type), inResponse, field.Value, Join(path, name), ignored) is { } problem)
                    return problem;
            }
            else if (returned is null)
                return DescribeUnknown(path, name, shape.Fields.Keys);
            else
                ignored?.Add(Join(path, name));
        }
        return null;
    }

    private static string Join(string path, string name) => path is "" ? name : $"{path}.{name}";

    private static JsonShape GetShape(Type type) => Shapes.GetOrAdd(type, static type => new(type));

    private sealed class JsonShape
    {
        public JsonShape(Type type)
        {
            var info = JsonSerializerOptions.Web.GetTypeInfo(Nullable.GetUnderlyingType(type) ?? type);
            // A property that JSON ignores is listed too, without accessors.
            var properties = info.Properties.Where(property => property.Get is not null).ToList();
            Kind = info.Kind;
            Item = info.ElementType;
            SentBack = type.GetCustomAttribute<SentBackAttribute>()?.Response;
            Fields = properties.ToDictionary(
                one => one.Name,
                one => one.PropertyType,
                StringComparer.OrdinalIgnoreCase
            );
            Required = [.. properties.Where(IsAlwaysWritten).Select(property => property.Name)];
        }

        public JsonTypeInfoKind Kind { get; }

        /// <summary>The type of a list's entries or a dictionary's values.</summary>
        public Type? Item { get; }

        public Type? SentBack { get; }

        public Dictionary<string, Type> Fields { get; }

        public string[] Required { get; }

        private static bool IsAlwaysWritten(JsonPropertyInfo property) =>
            !property.IsGetNullable && (property.IsRequired || property.AssociatedParameter is not null);
    }
}
