using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Models;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.Templates;

namespace Broadsheet.Rendering.Views;

/// <summary>The page of all notes for readers. The article with the latest note is first.</summary>
internal static class CorrectionsView
{
    /// <summary>Renders the articles of one page of the list with their notes.</summary>
    public static WebPage Render(
        Edition edition,
        ListPage list,
        HousePage? policy,
        IReadOnlyList<Article> articles,
        PageRange range
    )
    {
        var strings = edition.Strings;
        var corrected = articles.Select(article => new
        {
            new Presentation(article, strings).Headline,
            article.Path,
            Lang = PageLayout.LangAttributes(article.Language, strings),
            Notes = NotesView.Render(article, strings),
        });
        return new WebPage
        {
            Strings = strings,
            Title = list.Name,
            Description = strings
                .ListOf.Replace("{name}", list.Name, StringComparison.Ordinal)
                .Replace("{site}", edition.Name, StringComparison.Ordinal),
            Path = range.OwnAddress(list.Path),
            Feed = list.Path + "/feed.xml",
            Model = new ListModel
            {
                Kind = "corrections",
                Title = policy?.Title ?? list.Name,
                Content = Component.Render("corrections", strings, new { policy, Articles = corrected }),
                Pagination = ListView.PageLinks(range, list.Path, strings),
            },
        };
    }
}
