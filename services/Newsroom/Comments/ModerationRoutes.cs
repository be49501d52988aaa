using Broadsheet.Clients.Comments;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Articles;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.Members;
using Broadsheet.Site.Comments;
using Broadsheet.Stores.Documents;
using Broadsheet.Web;

namespace Broadsheet.Newsroom.Comments;

/// <summary>The pages of comments and readers' messages. They work through <c>/api/comments</c>.</summary>
internal static class ModerationRoutes
{
    public const string Queue = "/newsroom/comments";
    public const string Bans = Queue + "/bans";
    public const string Messages = "/newsroom/messages";
    public const string Settings = "/newsroom/comment-settings";

    private const string Bubble = "M4 5h16v11h-9l-4 4v-4H4z";
    private const string Envelope = "M3 6h18v12H3zM3 7l9 6 9-6";

    public static void AddComments(this WebApplicationBuilder builder)
    {
        CommentsClient.AddTo(builder);
        var services = builder.Services;
        services.AddScoped(provider => new ModerationClient(
            provider.GetRequiredService<IngestionClientFactory>().Create(scope: KeyScope.Comments)
        ));
        services
            .AddScoped<QueueForms>()
            .AddScoped<AuthorForms>()
            .AddScoped<MessageForms>()
            .AddScoped<CommentSettingsForms>();
        services.AddDocuments(NewsroomService.Name, DeskNotice.Schema);
        services.AddJob<DeskNotifier>();
        services.AddSingleton(
            new NavigationLink(NavigationPlace.Readers, "comments", Queue, "editors/comments", Permissions.Publish)
            {
                IconPath = Bubble,
                CountAsync = CountQueuedAsync,
                IsOffered = context => FindSettings(context) is { Enabled: true },
            }
        );
        services.AddSingleton(
            new NavigationLink(
                NavigationPlace.Readers,
                "messages",
                Messages,
                "editors/comments#read-messages-and-error-reports",
                Permissions.Publish
            )
            {
                IconPath = Envelope,
                CountAsync = CountMessagesAsync,
                IsOffered = context => FindSettings(context) is { Contact: true },
            }
        );
        services.AddSingleton(
            new NavigationLink(
                NavigationPlace.Subpage,
                "bans",
                Bans,
                "editors/comments#watch-or-ban-a-member",
                Permissions.Publish
            )
            {
                Title = "comments.bans",
                IsOffered = context =>
                    FindSettings(context) is { Enabled: true } && context.Features.Get<Actor>()!.Sections is null,
            }
        );
        services.AddSingleton(
            new NavigationLink(
                NavigationPlace.Audience,
                "commentSettings",
                Settings,
                "administrators/comments",
                Permissions.Administer
            )
            {
                Labels =
                [
                    "comments.enable",
                    "comments.writers",
                    "comments.sections",
                    "comments.preModerate",
                    "comments.heldWords",
                    "comments.closeAfter",
                    "comments.contact",
                ],
                IsOffered = context => FindSettings(context) is not null,
            }
        );
    }

    public static void MapComments(this RouteGroupBuilder pages)
    {
        var all = pages
            .MapGroup("")
            .Require(Permissions.Publish)
            .AddEndpointFilter(MembershipRoutes.RequireAudienceAsync);
        var comments = all.MapGroup("/comments");
        comments.MapGet("", (QueueForms forms) => forms.ShowAsync());
        comments.MapPost("", (IFormCollection form, QueueForms forms) => forms.DecideAsync(form)).AllowDiskReserve();
        comments.MapPost("/search", QueueForms.Search).AllowDiskReserve();
        comments
            .MapPost("/erase-guest", (IFormCollection form, QueueForms forms) => forms.EraseGuestAsync(form))
            .AllowDiskReserve();
        comments.MapPost("/write", (IFormCollection form, QueueForms forms) => forms.WriteAsync(form));
        comments
            .MapPost("/thread", (IFormCollection form, QueueForms forms) => forms.ChangeThreadAsync(form))
            .AllowDiskReserve();
        comments.MapGet("/bans", (AuthorForms forms) => forms.ListBansAsync());
        comments
            .MapPost("/ban", (string author, IFormCollection form, AuthorForms forms) => forms.BanAsync(author, form))
            .AllowDiskReserve();
        comments.MapPost("/unban", (string author, IFormCollection form, AuthorForms forms) =>
            forms.LiftAsync(author, form)
        );
        comments.MapPost("/watch", (string author, IFormCollection form, AuthorForms forms) =>
            forms.WatchAsync(author, form)
        );
        all.MapGet("/messages", (bool? handled, string? after, MessageForms forms) =>
            forms.ListAsync(handled == true, after)
        );
        all.MapPost("/messages", (IFormCollection form, MessageForms forms) => forms.ChangeAsync(form))
            .AllowDiskReserve();
        var settings = all.MapGroup("/comment-settings").Require(Permissions.Administer);
        settings.MapGet("", (CommentSettingsForms forms) => forms.ShowAsync());
        settings.MapPost("", (IFormCollection form, CommentSettingsForms forms) => forms.SaveAsync(form));
    }

    // Null on a site without Audience.
    private static CommentSettings? FindSettings(HttpContext context) =>
        context.RequestServices.GetRequiredService<IConfiguration>().HasAudience()
            ? CommentSettings.Record.Read(context.RequestServices.GetRequiredService<SiteRecords>())
            : null;

    private static async Task<WaitingCount> CountMessagesAsync(HttpContext context)
    {
        var clients = context.RequestServices.GetRequiredService<IngestionClientFactory>();
        var api = new ModerationClient(clients.Create(scope: KeyScope.Comments).Within(NewsroomMap.CountTimeout));
        var list = await api.ListMessagesAsync(handled: false, after: null).RequireAsync();
        return new(list.Items.Count, list.Next is not null);
    }

    private static async Task<WaitingCount> CountQueuedAsync(HttpContext context)
    {
        var audience = context.RequestServices.GetRequiredService<CommentsClient>();
        var size = await audience
            .CountQueuedAsync(context.Features.Get<Actor>()!.Sections, context.RequestAborted)
            .RequireAsync();
        return new(size.Count);
    }
}
