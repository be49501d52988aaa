using System.Reflection;
using Broadsheet.Contracts;
using Broadsheet.Formats.Feeds;
using Broadsheet.Gateway;
using Broadsheet.Hosting;
using Broadsheet.Imaging;
using Broadsheet.Ingestion;
using Broadsheet.Newsroom;
using Broadsheet.Rendering;
using Broadsheet.S3;
using Broadsheet.Search;
using Broadsheet.Site;
using Broadsheet.Storage;
using Broadsheet.Stores;
using Broadsheet.Text;
using Broadsheet.Tool;
using Broadsheet.Web;

namespace Broadsheet.Tests.Unit.Rules;

/// <summary>The assemblies of the product.</summary>
internal static class ProductAssemblies
{
    public static IReadOnlyList<Assembly> All { get; } =
    [
        typeof(Article).Assembly,
        typeof(PlainText).Assembly,
        typeof(FeedReader).Assembly,
        typeof(Health).Assembly,
        typeof(VipsSetup).Assembly,
        typeof(S3Settings).Assembly,
        typeof(SiteOptions).Assembly,
        typeof(SqliteDatabase).Assembly,
        typeof(SafeHtml).Assembly,
        typeof(ImportCommand).Assembly,
        typeof(IngestionService).Assembly,
        typeof(StorageService).Assembly,
        typeof(SearchService).Assembly,
        typeof(RenderingService).Assembly,
        typeof(NewsroomService).Assembly,
        typeof(GatewayService).Assembly,
    ];
}
