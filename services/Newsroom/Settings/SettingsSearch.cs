using System.Globalization;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Site;
using Broadsheet.Site.Languages;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Settings;

/// <summary>Finds pages and single settings by the words of their declarations, in the person's language.</summary>
internal sealed class SettingsSearch(HttpContext context, UiText text, IOptions<SiteOptions> site)
{
    public const int MaxLength = 200;

    private const CompareOptions Loosely = CompareOptions.IgnoreCase | CompareOptions.IgnoreNonSpace;

    /// <summary>Searches the pages of Settings.</summary>
    public List<PaletteEntry> Find(string query) => Find(query, SettingsMap.ListFor(context));

    /// <summary>
    /// The results that have all words. Those whose own label has them come first, unless inside a word.
    /// </summary>
    public List<PaletteEntry> Find(string query, IEnumerable<NavigationLink> links)
    {
        var words = query.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        if (words is [] || query.Length > MaxLength)
            return [];
        var results = new List<PaletteEntry>();
        foreach (var link in links)
        {
            var settings = FindSettings(link, words).ToList();
            var title = text[link.Title];
            var description = $"{title} {text.Find(link.About)} {text.Find(link.Keywords)}";
            var isDescribed = settings is [] && HasAll(description, words);
            if (link.IsInSettings && (HasAll(title, words) || isDescribed))
                results.Add(new(title, text["nav.place." + link.Place], link.Url));
            results.AddRange(settings);
        }
        return [.. results.OrderBy(result => Rank(result.Label, words))];
    }

    private static int Rank(string label, string[] words)
    {
        if (!HasAll(label, words))
            return 1;
        return HasAll(" " + label, [.. words.Select(word => " " + word)]) ? 0 : 2;
    }

    private IEnumerable<PaletteEntry> FindSettings(NavigationLink link, string[] words)
    {
        var title = text[link.Title];
        foreach (var field in link.Fields)
        {
            var label = text["settings.field." + field];
            // The manual and the API call a setting by its name.
            if (
                words.Contains(field, StringComparer.OrdinalIgnoreCase)
                || Matches(label, text.Find("settings.about." + field))
            )
                yield return new(label, title, $"{link.Url}#field-{field}");
        }
        var catalog = site.Value.GetTexts().Open(link.LabelSet, text.Language);
        foreach (var label in link.Labels.Select(key => catalog[key]).Where(label => Matches(label, null)))
            yield return new(label, title, link.Url + CreateTextFragment(label));

        // "mail port" means the port on the page Mail, but "mail" alone does not mean all that is on that page.
        bool Matches(string label, string? hint) =>
            words.Any(word => Has($"{label} {hint}", word)) && HasAll($"{label} {hint} {title}", words);
    }

    // The browser scrolls to these words, marks them and unfolds what hides them. A hyphen is part of the syntax.
    private static string CreateTextFragment(string label) =>
        "#:~:text=" + Uri.EscapeDataString(label).Replace("-", "%2D", StringComparison.Ordinal);

    private static bool HasAll(string searched, string[] words) => words.All(word => Has(searched, word));

    private static bool Has(string searched, string word) =>
        CultureInfo.InvariantCulture.CompareInfo.IndexOf(Fold(searched), Fold(word), Loosely) >= 0;

    // People type "email" for "e-mail", and Persian on an Arabic keyboard.
    private static string Fold(string words) =>
        words.Replace("-", "", StringComparison.Ordinal).Replace('ي', 'ی').Replace('ك', 'ک');
}
