using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Sponsors;
using Broadsheet.Rendering.Syndication;
using Broadsheet.Rendering.Templates;
using Broadsheet.Rendering.Views;
using Broadsheet.Web;

namespace Broadsheet.Rendering.Fronts;

/// <summary>An article's table or chart in a block. It is read for each page, so no copy can outlive a change.</summary>
internal sealed record ShownTable(Article Article, string Html)
{
    /// <summary>Null unless all readers may see the article, and it has a table with this id.</summary>
    public static ShownTable? Find(Article? article, int id)
    {
        if (article is not { Status: ArticleStatus.Published, RestrictedTo: null } || article.IsRetracted())
            return null;
        var table = ArticleTable.List(article.Body, article.TableIds).Find(table => table.Id == id);
        return table is null ? null : new(article, table.Html);
    }

    public SafeHtml Render(PageContext context)
    {
        var strings = context.FindStrings(Article.Language) ?? context.Strings;
        var html = FeedBodyWriter.WithAbsoluteNoteLinks(context.Site, Article with { Body = Html });
        var table = BodyView.Render(
            BodyView.WithRelativeLinks(html, context.Site),
            strings,
            Article.Pictures,
            Article.Language
        );
        return Component.Render(
            "front-table",
            context.Strings,
            new
            {
                Table = PaidLinks.Mark(table, Article, context.Site),
                Card = CardView.Create(Article, context, CardStyle.Brief),
            }
        );
    }
}
