using Broadsheet.Contracts;

namespace Broadsheet.Localization;

/// <summary>Words the problems and findings of the services for staff.</summary>
public static class ProblemTexts
{
    // The argument with another server's own words, which follow the text on a line of their own.
    private const string DetailArgument = "detail";

    /// <summary>
    /// Replaces the code with its text from the newsroom's catalogue. A problem without a known code keeps its words.
    /// </summary>
    public static Problem Translate(this TextCatalog catalog, Problem problem)
    {
        var key = "problem." + problem.Code;
        if (catalog.Find(key) is null)
            return problem;
        var values = problem.Arguments?.Select(argument => (argument.Key, Isolate(catalog, argument.Value))).ToArray()
            ?? [];
        var detail = $"{problem.Arguments?.GetValueOrDefault(DetailArgument)}";
        var text = detail == "" ? catalog[key, values] : $"{catalog[key, values]}\n{Isolate(catalog, detail)}";
        return problem with { Detail = text, Code = null };
    }

    /// <summary>The parts of a finding that have a text in the newsroom's catalogue, in its language.</summary>
    public static string Translate(this TextCatalog catalog, Finding finding) =>
        string.Join(' ', finding.ListParts().Select(part => TranslatePart(catalog, part)).OfType<string>());

    /// <summary>The English words of the other parts.</summary>
    public static IEnumerable<string> ListUntranslated(this TextCatalog catalog, Finding finding) =>
        finding
            .ListParts()
            .Where(part => part.Text != "" && TranslatePart(catalog, part) is null)
            .Select(part => part.Text);

    // The English text gives the arguments their names, so that a translation can change their order.
    private static string? TranslatePart(TextCatalog catalog, Finding part)
    {
        var key = "finding." + part.Code;
        if (TextLibrary.BuiltIn.Open(TextSet.Newsroom).Find(key) is not { } english)
            return null;
        var values = (part.Arguments ?? []).Select(value => Isolate(catalog, value));
        return catalog[key, [.. Placeholders.List(english).Distinct().Zip(values)]];
    }

    // Otherwise the slash of a path would move to its end in Arabic.
    private static object? Isolate(TextCatalog catalog, object? value) =>
        value is string && catalog.Culture.TextInfo.IsRightToLeft ? $"\u2068{value}\u2069" : value;
}
