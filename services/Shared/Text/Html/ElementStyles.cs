using AngleSharp.Dom;
using AngleSharp.Html.Dom;

namespace Broadsheet.Text.Html;

/// <summary>The CSS declarations that an element has from its classes and from its <c>style</c> attribute.</summary>
internal sealed class ElementStyles
{
    private const int MaxRule = 2_000;
    private const int MaxClasses = 20;

    // Declarations by selector, for the selectors ".name" and "tag.name".
    private readonly Dictionary<string, string> rules = [];

    public ElementStyles(IHtmlDocument document)
    {
        // A fragment's style sheet is in the body if any text comes before it.
        foreach (var sheet in (document.Head?.Children.AsEnumerable() ?? []).Concat(document.Body!.Children))
            if (sheet.LocalName == "style")
                ReadRules(sheet.TextContent);
    }

    public string? Get(IElement element)
    {
        var own = element.GetAttribute("style");
        if (rules.Count == 0 || element.ClassName is null)
            return own;
        var inherited = element
            .ClassList.Take(MaxClasses)
            .Select(name =>
                $"{rules.GetValueOrDefault("." + name)};{rules.GetValueOrDefault($"{element.LocalName}.{name}")};"
            );
        return string.Concat(inherited) + own;
    }

    // Rules within others, as in @media, apply only sometimes and are skipped.
    private void ReadRules(string sheet)
    {
        var (depth, start, selectors) = (0, 0, "");
        for (var at = 0; at < sheet.Length; at++)
        {
            if (sheet[at] == '{' && depth++ == 0)
                (selectors, start) = (sheet[start..at], at + 1);
            else if (sheet[at] == '}' && depth > 0 && --depth == 0)
            {
                if (at - start < MaxRule && selectors.Length < MaxRule && !sheet.AsSpan(start..at).Contains('{'))
                    AddRule(selectors, sheet[start..at]);
                start = at + 1;
            }
        }
    }

    private void AddRule(string selectors, string declarations)
    {
        ReadingBudget.CountStep();
        // An @import or a comment may come first.
        var names = selectors.Replace("<!--", "").Split(';')[^1].Split("*/")[^1];
        foreach (var selector in names.Split(',', StringSplitOptions.TrimEntries))
            if (rules.GetValueOrDefault(selector, "") is { Length: < MaxRule } earlier)
                rules[selector] = earlier + ";" + declarations;
    }
}
