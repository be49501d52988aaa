namespace Broadsheet.Contracts;

/// <summary>
/// Ghost's <c>routes.yaml</c> as the parameter <c>routes</c> of an import. A URL has room for a short one.
/// </summary>
public static class RoutesParameter
{
    private const int MaxEncodedLength = 5_000;

    /// <summary>The text without comments and empty lines, unless it is still too long.</summary>
    public static Result<string> Create(string? text)
    {
        var lines = (text ?? "")
            .ReplaceLineEndings("\n")
            .Split('\n')
            .Where(line => line.TrimStart() is not ("" or ['#', ..]));
        return string.Join('\n', lines) is var kept && Uri.EscapeDataString(kept).Length <= MaxEncodedLength
            ? kept
            : new Problem("routes: the text is too long. Give only its parts collections and taxonomies.")
                .WithCode("import.routes")
                .At("routes");
    }
}
