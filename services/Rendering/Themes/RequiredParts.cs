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

    private bool IsWithdrawal =>
        variables.Message?.Status is StatusCodes.Status410Gone or StatusCodes.Status451UnavailableForLegalReasons;

    /// <summary>The parts without which the page misleads: corrections, a withdrawal's note and labels.</summary>
    public List<string> ListMissing(ReadOnlySpan<char> html)
    {
        var missing = ListAbsent(html, ListNotices());
        var labels = new RequiredLabels(variables);
        if (!labels.HasAny && !IsWithdrawal)
            return missing;
        var own = PageWords.Split(RemoveParts(html));
        if (IsWithdrawal && !HasMessage(own))
            missing.Add(DescribeMissing("message.text"));
        if (labels.HasAny && labels.FindFault(own) is { } fault)
            missing.Add($"{template}: {fault}");
        return missing;
    }

    /// <summary>The other parts that the page lacks. A theme of release 0.5 may leave them out on purpose.</summary>
    public List<string> ListOmitted(ReadOnlySpan<char> html)
    {
        var omitted = ListAbsent(html, ListContents());
        if (!Has(html, variables.Page.Head))
            omitted.Add("templates/layout.liquid: put {{ page.head }} into the head element.");
        if (!Has(html, variables.Page.Scripts))
            omitted.Add("templates/layout.liquid: put {{ page.scripts }} at the end of the body element.");
        if (!HasLead(html))
            omitted.Add(DescribeMissing("article.lead"));
        return omitted;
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

    private List<string> ListAbsent(ReadOnlySpan<char> html, List<Part> parts)
    {
        var absent = new List<string>();
        foreach (var part in parts)
            if (!Has(html, part.Html))
                absent.Add(DescribeMissing(part.Name));
        return absent;
    }

    // An article's text may name a sponsor or link to a sponsored story, which is not the theme's doing.
    private string RemoveParts(ReadOnlySpan<char> html)
    {
        var named = ListNotices().Concat(ListContents()).Select(part => part.Html);
        foreach (var part in (SafeHtml?[])[variables.Page.Head, variables.Page.Breaking, .. named])
        {
            var sought = part.ToString().AsSpan().Trim();
            var start = sought.IsEmpty ? -1 : html.IndexOf(sought);
            if (start >= 0)
                html = string.Concat(html[..start], html[(start + sought.Length)..]);
        }
        return html.ToString();
    }

    private bool HasMessage(List<PageWords> page) =>
        PageWords.Join(page).Contains(PageWords.Fold(variables.Message!.Text), StringComparison.Ordinal);

    private bool HasLead(ReadOnlySpan<char> html)
    {
        foreach (var lead in Leads)
            if (Has(html, lead))
                return true;
        return Has(html, variables.Article?.Lead);
    }

    private List<Part> ListNotices() =>
        [new("article.before_body", variables.Article?.BeforeBody), new("article.notes", variables.Article?.Notes)];

    private List<Part> ListContents() =>
        [
            new("content", variables.Content),
            new("home.sponsor", variables.Home?.Sponsor),
            new("article.body", variables.Article?.Body),
            new("article.after_body", variables.Article?.AfterBody),
            new("list.content", variables.List?.Content),
            new("list.pagination", variables.List?.Pagination),
            new("search.form", variables.Search?.Form),
            new("search.notice", variables.Search?.Notice),
            new("search.pagination", variables.Search?.Pagination),
            new("static_page.body", variables.StaticPage?.Body),
            new("splash.block.content", (variables.Home?.Splash ?? variables.List?.Splash)?.Block?.Content),
            .. (variables.Home?.Blocks ?? variables.List?.Blocks ?? []).Select(block => new Part(
                "block.content",
                block.Content
            )),
        ];

    private readonly record struct Part(string Name, SafeHtml? Html);
}
