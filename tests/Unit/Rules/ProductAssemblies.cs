using System.Reflection;
using Broadsheet.Admin;
using Broadsheet.Api;
using Broadsheet.Audience;
using Broadsheet.Clients;
using Broadsheet.Commands;
using Broadsheet.Content.Pictures;
using Broadsheet.Contracts;
using Broadsheet.Fetching;
using Broadsheet.Formats.Feeds;
using Broadsheet.Gateway;
using Broadsheet.Hosting;
using Broadsheet.Imaging;
using Broadsheet.Ingestion;
using Broadsheet.Localization;
using Broadsheet.Mail;
using Broadsheet.Newsroom;
using Broadsheet.Publication;
using Broadsheet.Rendering;
using Broadsheet.S3;
using Broadsheet.Search;
using Broadsheet.Site;
using Broadsheet.Social;
using Broadsheet.Storage;
using Broadsheet.Stores;
using Broadsheet.Text;
using Broadsheet.Transcoder;
using Broadsheet.Web;
using Broadsheet.Webhooks;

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
        typeof(Mailer).Assembly,
        typeof(SiteOptions).Assembly,
        typeof(SqliteDatabase).Assembly,
        typeof(SafeHtml).Assembly,
        typeof(ImportCommand).Assembly,
        typeof(ApiGroups).Assembly,
        typeof(ServiceClient).Assembly,
        typeof(PictureAttacher).Assembly,
        typeof(Fetcher).Assembly,
        typeof(IngestionService).Assembly,
        typeof(PublicationModule).Assembly,
        typeof(TextCatalog).Assembly,
        typeof(SocialModule).Assembly,
        typeof(WebhooksModule).Assembly,
        typeof(AdminModule).Assembly,
        typeof(StorageService).Assembly,
        typeof(SearchService).Assembly,
        typeof(RenderingService).Assembly,
        typeof(NewsroomService).Assembly,
        typeof(AudienceService).Assembly,
        typeof(TranscoderService).Assembly,
        typeof(GatewayService).Assembly,
    ];
}
