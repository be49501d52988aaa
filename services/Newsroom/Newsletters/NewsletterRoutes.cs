using Broadsheet.Clients;
using Broadsheet.Clients.Audience;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Layout;

namespace Broadsheet.Newsroom.Newsletters;

/// <summary>Registers and maps the pages of newsletters, sendings and readers. Audience has their data.</summary>
internal static class NewsletterRoutes
{
    public const string Url = "/newsroom/newsletters";

    public static void AddNewsletters(this WebApplicationBuilder builder)
    {
        builder.AddAudienceClient();
        if (builder.Configuration.HasAudience())
            builder.Services.AddJob<BlockNotifier>();
        builder.Services.AddScoped<MailRights>().AddScoped<SendingForms>().AddScoped<NewsletterForms>();
        builder.Services.AddScoped<ReaderForms>().AddScoped<MailProofs>().AddScoped<ReaderImportForm>();
    }

    public static void MapNewsletters(this RouteGroupBuilder pages)
    {
        // A correction goes only to those who got the article, so the right to change the article is enough.
        pages
            .MapPost("/articles/{id}/send-correction", (string id, string? note, SendingForms forms) =>
                forms.CorrectAsync(id, note)
            )
            .Require(Permissions.Publish);
        var group = pages.MapNewsletterGroup();
        group.MapGet("", (SendingForms forms) => forms.ShowListAsync());
        group.MapGet("/send", (string? article, SendingForms forms) => forms.ShowAsync(article));
        group.MapPost("/send", (IFormCollection form, SendingForms forms) => forms.SendAsync(form));
        group.MapGet("/preview", async (string? article, MailProofs proofs) =>
            await proofs.PreviewAsync(await proofs.CreateOrderAsync(article))
        );
        group.MapGet("/sendings/{id}", (string id, string? after, string? done, SendingForms forms) =>
            forms.ShowResultsAsync(id, after, done)
        );
        group
            .MapPost("/sendings/{id}/{order}", (string id, SendingAction order, SendingForms forms) =>
                forms.ActAsync(id, order)
            )
            .AllowDiskReserve();
        var administered = group.MapGroup("").Require(Permissions.Administer);
        administered.MapPost("/release", (SendingForms forms) => forms.ReleaseAsync());
        administered.MapPost("/restore-readers", (SendingForms forms) => forms.RestoreReadersAsync());
        NewsletterForms.Map(administered);
        ReaderForms.Map(administered.MapGroup("/readers"));
    }

    /// <summary>A group for the editors who may write to readers.</summary>
    public static RouteGroupBuilder MapNewsletterGroup(this RouteGroupBuilder pages) =>
        pages.MapGroup("/newsletters").Require(Permissions.Publish).AddEndpointFilter(CheckRightsAsync);

    private static async ValueTask<object?> CheckRightsAsync(
        EndpointFilterInvocationContext call,
        EndpointFilterDelegate next
    ) =>
        call.HttpContext.RequestServices.GetRequiredService<MailRights>().FindObstacle() is { } problem
            ? PageResults.Error(problem)
            : await next(call);
}
