using Broadsheet.Contracts;

namespace Broadsheet.Localization;

/// <summary>Words the problems of the services for staff.</summary>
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
        var values = problem.Arguments?.Select(argument => (argument.Key, Isolate(argument.Value))).ToArray() ?? [];
        var detail = $"{problem.Arguments?.GetValueOrDefault(DetailArgument)}";
var text = detail == "" ? catalog[key, values] : $"{catalog[key, values]}\n{Isolate(detail)}";
return problem with { Detail = text, Code = null, Arguments = null };

        // Otherwise the slash of a path would move to its end in Arabic.
        object? Isolate(object? value) =>
            value is string && catalog.Culture.TextInfo.IsRightToLeft ? $"\u2068{value}\u2069" : value;
    }
}
