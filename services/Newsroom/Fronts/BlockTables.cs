using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Site.Fronts;

namespace Broadsheet.Newsroom.Fronts;

/// <summary>The tables of the story that a block has chosen.</summary>
public sealed record BlockTables(string Headline, List<ArticleTable> Tables)
{
    /// <summary>Null if the block shows no table, has no story yet, or its story cannot be read.</summary>
    internal static async Task<BlockTables?> FindAsync(FrontBlock block, IngestionClient api)
    {
        if (block is not { Table: not null, ArticleIds: [var id] })
            return null;
        var details = await api.Articles.FindWithContentAsync(id).OrNullIfUnavailableAsync();
        return details?.ReadArticle() is { } article
            ? new(article.Headline, ArticleTable.List(article.Body ?? "", details.TableIds))
            : null;
    }

    /// <summary>The table that a block shows; null if it is gone.</summary>
    public ArticleTable? Find(FrontBlock block) => Tables.Find(table => table.Id == (block.TableId ?? block.Table));
}
