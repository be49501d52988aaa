using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Broadsheet.Tests.EndToEnd.Description;

/// <summary>Makes the generated schemas match the JSON that is really sent.</summary>
internal sealed class SchemaCorrection : IOpenApiSchemaTransformer
{
    public Task TransformAsync(
        OpenApiSchema schema,
        OpenApiSchemaTransformerContext context,
        CancellationToken cancellationToken
    )
    {
        var type = Nullable.GetUnderlyingType(context.JsonTypeInfo.Type) ?? context.JsonTypeInfo.Type;
        // Quoted numbers are tolerated in requests, but never written.
        if ((schema.Type & (JsonSchemaType.Integer | JsonSchemaType.Number)) > 0)
            (schema.Type, schema.Pattern) = (schema.Type & ~JsonSchemaType.String, null);
        // A converter hides the type of an embargo and of a slug.
        if (type == typeof(DateTimeOffset) || type == typeof(string))
            schema.Type ??= JsonSchemaType.String | JsonSchemaType.Null;
        // An upload is the file itself, not Base64.
        if (type == typeof(byte[]) && context.JsonPropertyInfo is null)
            schema.Format = "binary";
        // Nullable fields are "oneOf null or the enum", which rejects null if the enum has it too.
        if (type.IsEnum && schema.Enum is { Count: > 0 } names)
            (schema.Type, schema.Enum) = (JsonSchemaType.String, [.. names.Where(name => name is not null)]);
        // Responses leave null fields out.
        foreach (var property in context.JsonTypeInfo.Properties.Where(property => property.IsGetNullable))
            schema.Required?.Remove(property.Name);
        return Task.CompletedTask;
    }
}
