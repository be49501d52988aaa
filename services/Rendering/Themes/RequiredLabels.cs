using Broadsheet.Rendering.Models;

namespace Broadsheet.Rendering.Themes;

/// <summary>
/// Checks that a page has a sponsor's label as often as it shows that sponsor's stories. A story counts as shown if the
/// page has its link and its headline.
/// </summary>
internal sealed class RequiredLabels(ThemeVariables variables)
{
    // A theme may truncate a headline.
    private const int HeadlineStart = 12;

    public bool HasAny =>
        variables.Article?.Sponsorship is not null
        || ListCards().Any(card => card.Sponsorship is not null)
        || variables.Search?.Hits.Any(hit => hit.Sponsorship is not null) == true;

    /// <summary>A message for the designer; null if no label is missing from the theme's own markup.</summary>
    public string? FindFault(List<PageWords> page)
    {
        page = RemoveNamedLinks(page);
        var words = PageWords.Join(page);
        var own = variables.Article?.Sponsorship;
        if (own is not null && Count(own) == 0)
            return "a sponsored article has no label. Show article.label.text.";
        var needed = ListShown(page, words)
            .Select(story => story.Label)
            .Append(own)
            .OfType<string>()
            .CountBy(label => label);
        return needed.Any(label => Count(label.Key) < label.Value)
            ? "a sponsored story has no label, here or in a partial. Show its label, or the kicker of a search hit."
            : null;

        int Count(string label) =>
            PageWords.Fold(label) is [_, ..] sought ? words.AsSpan().Count(sought) : int.MaxValue;
    }

    private static bool HasStart(PageWords link, string headline) =>
        link.Text.AsSpan().IndexOf(headline.AsSpan(0, Math.Min(headline.Length, HeadlineStart))) >= 0;

    // Their names come from the site, with a label where one is due. That label must not count for a card too.
    private List<PageWords> RemoveNamedLinks(List<PageWords> page)
    {
        LinkModel[] links =
        [
            .. variables.Site.Menu,
            .. variables.Site.FooterLinks,
            .. variables.Home?.MostRead ?? variables.Article?.MostRead ?? [],
            .. (variables.Article?.SameStory ?? []).Select(other => new LinkModel
            {
                Name = other.Headline,
                Url = other.Url,
            }),
        ];
        var names = links.ToLookup(link => link.Url, link => PageWords.Fold(link.Name));
        return page.FindAll(part =>
            part.Url is null || !names[part.Url].Any(name => part.Text.Contains(name, StringComparison.Ordinal))
        );
    }

    private List<Story> ListShown(List<PageWords> page, string words)
    {
        var stories = ListStories().ToLookup(story => story.Url);
        var links = page.FindAll(part => part.Url is not null && stories.Contains(part.Url));
        var shown = new List<Story>();
        string? counted = null;
        foreach (var link in links)
        {
            // A card may link to its story several times.
            if (link.Url == counted)
                continue;
            var story = stories[link.Url!].FirstOrDefault(one => one.Label is not null && HasStart(link, one.Headline));
            counted = story?.Url;
            if (story is not null)
                shown.Add(story);
        }

        // The link may also lie over the card, or below its headline.
        var title = PageWords.Fold(variables.Article?.Headline ?? "");
        var others = links
            .Select(link => link.Url!)
            .Except(shown.Select(story => story.Url))
            .SelectMany(url => stories[url].Where(IsInText).Take(1));
        return [.. shown, .. others];

        bool IsInText(Story story) =>
            story.Label is not null
            && words.Contains(story.Headline, StringComparison.Ordinal)
            && !title.Contains(story.Headline, StringComparison.Ordinal);
    }

    private IEnumerable<Story> ListStories()
    {
        foreach (var card in ListCards())
            yield return new(card.Url, PageWords.Fold(card.Headline), card.Sponsorship);
        foreach (var hit in variables.Search?.Hits ?? [])
            yield return new(hit.Url, PageWords.Join(PageWords.Split(hit.Headline.ToString())), hit.Sponsorship);
    }

    private IEnumerable<CardModel> ListCards()
    {
        List<BandModel?> bands =
        [
            variables.Article?.Related,
            variables.Message?.Newest,
            .. variables.Theme.Lists.Values,
        ];
        IEnumerable<CardModel> cards = [];
        if (variables.Home is { } home)
        {
            bands.AddRange([.. home.Latest, .. home.Bands, .. home.Blocks]);
            cards = home.Top.Concat(home.More).Concat(home.SameStory);
        }
        if (variables.List is { } list)
        {
            bands.AddRange(list.Blocks);
            cards = list.Cards;
        }
        var splash = (variables.Home?.Splash ?? variables.List?.Splash)?.ListCards() ?? [];
        return cards.Concat(splash).Concat(bands.SelectMany(band => band?.Cards ?? []));
    }

    private sealed record Story(string Url, string Headline, string? Label);
}
