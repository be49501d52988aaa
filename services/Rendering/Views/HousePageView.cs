using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Charts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Models;
using Broadsheet.Site;
using Broadsheet.Site.Settings;

namespace Broadsheet.Rendering.Views;

/// <summary>A page of the house.</summary>
internal static class HousePageView
{
    private const int DescriptionLength = 200;

    /// <summary>Renders the page. Its translations are in its group, or have its path in other editions.</summary>
    public static WebPage Render(PageContext context, HousePage page) =>
        new()
        {
            Strings = context.Strings,
            Title = page.Stored?.MetaTitle ?? page.Title,
            CanonicalUrl = page.Stored?.CanonicalUrl,
            NoIndex = page.Stored?.NoIndex is true,
            Description = page.Stored?.MetaDescription
                ?? (
                    page.Standfirst is { } summary
                        ? BodyView.Truncate(summary, DescriptionLength)
                        : BodyView.Excerpt(page.Body.ToString(), DescriptionLength)
                ),
            Frames = page.Frames,
            Styles = [ChartView.FindStyle(page.Body)],
            Path = page.Path,
            Translations = FindTranslations(context, page),
            Model = new StaticPageModel
            {
                Title = page.Title,
                Standfirst = page.Standfirst,
                Lang = PageLayout.LangAttributes(page.Language, context.Strings),
                Body = page.Body,
                Template = page.Stored?.Template,
            },
        };

    /// <summary>Gives a page the text of its record, with the site's own copies of the pictures.</summary>
    public static HousePage AddContent(HousePage page, StaticPage stored, SiteOptions site, bool isAlone)
    {
        var strings = page.Edition.Strings;
        var embeds = isAlone ? new EmbedView(strings, stored.Pictures, site.EmbedHosts) : null;
        var body = BodyView.Render(
            BodyView.WithRelativeLinks(stored.Body, site),
            strings,
            stored.Pictures,
            stored.Language,
            embeds
        );
        var apart = stored
            .Pictures.Where(picture =>
                isAlone && PictureView.HasOwnCopy(picture) && !BodyPictures.Contains(stored.Body, picture.Address)
            )
            .ToList();
        if (apart is [var lead, .. var others])
            body = SafeHtml.Join([
                MediaView.Lead(lead, others, strings),
                body,
                MediaView.Pictures(lead, others, strings),
            ]);
        return page with { Standfirst = stored.Standfirst, Body = body, Frames = embeds?.Frames ?? [] };
    }

    private static IReadOnlyList<(string Language, string Path)> FindTranslations(PageContext context, HousePage page)
    {
        if (ListGroup(context, page) is [_, _, ..] group)
            return group;
        var name = page.Path[page.Edition.PathPrefix.Length..];
        var same = context
            .Pages.Where(other => other.Path == other.Edition.PathPrefix + name)
            .Select(other => (other.Edition.Language, other.Path))
            .ToList();
        return same.Count < 2 ? [] : same;
    }

    // The link to another edition finds the translation by that edition's language.
    private static List<(string Language, string Path)> ListGroup(PageContext context, HousePage page) =>
        page.Stored?.TranslationGroup is { } group
            ?
            [
                .. context
                    .Pages.Where(other => other.Stored?.TranslationGroup == group)
                    .Prepend(page)
                    .Select(other => (Language: GetLanguage(context.Site, other), other.Path))
                    .DistinctBy(other => other.Language),
            ]
            : [];

    private static string GetLanguage(SiteOptions site, HousePage page) =>
        site.EditionFor(page.Language)?.Language ?? page.Language;
}
