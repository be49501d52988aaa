using System.Text.Json;

namespace Broadsheet.Contracts;

/// <summary>Carries a problem's code, arguments and field in a response (RFC 9457, section 3.2).</summary>
public static class ProblemFields
{
    public const string Code = "code";
    public const string Field = "field";

    private const string Arguments = "arguments";

    /// <summary>The fields of the response beside its detail and status.</summary>
    public static Dictionary<string, object?> ListFields(this Problem problem)
    {
        var fields = problem.Extensions?.ToDictionary() ?? [];
        if ((problem.Code ?? FindGeneralCode(problem.Status)) is { } code)
            fields[Code] = code;
        if (problem.Arguments is not null)
            fields[Arguments] = problem.Arguments;
        if (problem.Field is not null)
            fields[Field] = problem.Field;
        return fields;
    }

    /// <summary>The problem that another service has responded with.</summary>
    public static Problem Read(string detail, int status, IDictionary<string, object?>? fields)
    {
        var known = fields?.ToDictionary() ?? [];
        var arguments = known.GetValueOrDefault(Arguments) is JsonElement { ValueKind: JsonValueKind.Object } json
            ? json.EnumerateObject().ToDictionary(one => one.Name, one => ReadArgument(one.Value))
            : null;
        return new(detail, status)
        {
            Code = known.GetValueOrDefault(Code)?.ToString() ?? FindGeneralCode(status),
            Arguments = arguments,
            Field = known.GetValueOrDefault(Field)?.ToString(),
        };
    }

    /// <summary>
    /// The field with whose path a detail begins, as in <c>pictures[0].alt: give at most…</c>; or null.
    /// </summary>
    public static string? FindField(string? detail)
    {
        if (detail?.Split(": ", 2) is not [[var first, ..] path, _])
            return null;
        var isPath =
            char.IsAsciiLetterLower(first)
            && path.All(letter => char.IsLetterOrDigit(letter) || letter is '.' or '[' or ']' or '_');
        return isPath || path == "If-Match" ? path : null;
    }

    /// <summary>The code that all problems with a status have, unless they name their own.</summary>
    public static string? FindGeneralCode(int status) =>
        status switch
        {
            404 => "notFound",
            412 => "outdated",
            500 => "internal",
            503 => "unavailable",
            507 => "diskFull",
            _ => null,
        };

    // A whole number chooses the plural form.
    private static object? ReadArgument(JsonElement value) =>
        value.ValueKind == JsonValueKind.Number && value.TryGetInt64(out var number) ? number : value.ToString();
}
