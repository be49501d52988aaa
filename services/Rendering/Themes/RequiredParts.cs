using System.Text.RegularExpressions;
using Broadsheet.Rendering.Models;

namespace Broadsheet.Rendering.Themes;

/// <summary>
/// Finds the required parts that a finished page lacks. It reads the output, because a template can read or capture a
/// part without printing it.
/// </summary>
internal sealed class RequiredParts(ThemeVariables variables, string template)
{
    /// <summary>Other forms of the article's lead, each of which can take its place.</summary>
    public List<SafeHtml> Leads { get; } = [];

    public List<string> ListMissing(ReadOnlySpan<char> html)
    {
        var missing = new List<string>();
        if (!Has(html, variables.Page.Head))
            missing.Add("templates/layout.liquid: put {{ page.head }} into the head element.");
        if (!Has(html, variables.Page.Scripts))
            missing.Add("templates/layout.liquid: put {{ page.scripts }} at the end of the body element.");
        var parts = ListParts();
        foreach (var part in parts)
            if (!Has(html, part.Html))
                missing.Add(DescribeMissing(part.Name));
        if (!HasLead(html))
            missing.Add(DescribeMissing("article.lead"));

        var labels = new RequiredLabels(variables);
        if (!labels.HasAny && variables.Message is null)
            return missing;
        try
        {
            // An article's text may name a sponsor or link to a sponsored story, which is not the theme's doing.
            var own = PageWords.Remove(
                html,
                [variables.Page.Head, variables.Page.Breaking, .. parts.Select(part => part.Html)]
            );
            if (
                variables.Message is { } message
                && !PageWords.Read(own).Contains(PageWords.Fold(message.Text), StringComparison.Ordinal)
            )
                missing.Add(DescribeMissing("message.text"));
            if (labels.HasAny && labels.FindFault(own) is { } fault)
                missing.Add($"{template}: {fault}");
        }
        catch (RegexMatchTimeoutException)
        {
            missing.Add($"{template}: the page is too large to check.");
        }
        return missing;
    }

    private static bool Has(ReadOnlySpan<char> html, SafeHtml? part)
    {
        var sought = part.ToString().AsSpan().Trim();
        if (sought.IsEmpty)
            return true;
        while (html.IndexOf(sought) is >= 0 and var start)
        {
            var comment = html[..start].LastIndexOf("<!--");
            if (comment < 0 || html[comment..start].IndexOf("-->") >= 0)
                return true;
            var end = html[start..].IndexOf("-->");
            html = end < 0 ? [] : html[(start + end)..];
        }
        return false;
    }

    private string DescribeMissing(string name) => $"{template}: {{{{ {name} }}}} is missing.";

    private bool HasLead(ReadOnlySpan<char> html)
    {
        foreach (var lead in Leads)
            if (Has(html, lead))
                return true;
        return Has(html, variables.Article?.Lead);
    }

    private List<Part> ListParts() =>
        [
            new("content", variables.Content),
            new("home.sponsor", variables.Home?.Sponsor),
            new("article.before_body", variables.Article?.BeforeBody),
            new("article.body", variables.Article?.Body),
            new("article.notes", variables.Article?.Notes),
            new("article.after_body", variables.Article?.AfterBody),
            new("list.content", variables.List?.Content),
            new("list.pagination", variables.List?.Pagination),
            new("search.form", variables.Search?.Form),
            new("search.notice", variables.Search?.Notice),
            new("search.pagination", variables.Search?.Pagination),
            new("static_page.body", variables.StaticPage?.Body),
            .. (variables.Home?.Blocks ?? variables.List?.Blocks ?? []).Select(block => new Part(
                "block.content",
                block.Content
            )),
        ];

    private readonly record struct Part(string Name, SafeHtml? Html);
}
