using System.Collections.Concurrent;
using System.Reflection;
using System.Text.Json;
using Fluid;
using Fluid.Accessors;

namespace Broadsheet.Rendering.Templates;

/// <summary>Gives templates the public properties of a model, with names in snake case.</summary>
internal sealed class ModelAccess : MemberAccessStrategy
{
    private static readonly ConcurrentDictionary<Type, Dictionary<string, PropertyInfo>> Properties = new();

    private readonly ConcurrentDictionary<PropertyInfo, MemberAccessor> accessors = new();

    // Lets each expression remember its accessor.
    protected override object AccessorCacheToken => this;

    public static string ToName(string property) => JsonNamingPolicy.SnakeCaseLower.ConvertName(property);

    public static Dictionary<string, PropertyInfo> ListProperties(Type model) =>
        Properties.GetOrAdd(model, type =>
            type.GetProperties(BindingFlags.Public | BindingFlags.Instance)
                .ToDictionary(property => ToName(property.Name))
        );

    public override MemberAccessor? GetAccessor(Type type, string name, StringComparer stringComparer) =>
        ListProperties(type).TryGetValue(name, out var found)
            ? accessors.GetOrAdd(found, property => new PropertyInfoAccessor(property))
            : null;

    public override void Register(Type type, string name, MemberAccessor accessor) => throw new NotSupportedException();
}
