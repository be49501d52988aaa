using Broadsheet.Audience.Account;
using Broadsheet.Clients.Comments;
using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site.Comments;
using Broadsheet.Web;
using Microsoft.AspNetCore.Mvc;

namespace Broadsheet.Audience.Comments;

/// <summary>The readers' forms, and the endpoints for the site's other services.</summary>
internal static class CommentRoutes
{
    public static void Map(IEndpointRouteBuilder routes)
    {
        var records = routes.ServiceProvider.GetRequiredService<SiteRecords>();
        // These answer also after comments were switched off, so that a reader gets a typed text back.
        var own = routes.MapPages((_, visitor) => visitor.HasAccounts);
        own.MapGet(CommentPaths.Write, (CommentForms forms) => forms.ShowAsync());
        own.MapForm<CommentForms>(CommentPaths.Write, (forms, form) => forms.SendAsync(form), FormLimit.Fields);
        own.MapGet(CommentPaths.OwnThread, (string? sent, OwnThread thread) => thread.ShowAsync(sent is not null));
        own.MapGet(CommentPaths.Edit, (CommentEditForms forms) => forms.ShowAsync());
        own.MapForm<CommentEditForms>(CommentPaths.Edit, (forms, form) => forms.SendAsync(form), FormLimit.Fields);
        own.MapGet(CommentPaths.Own, (string? done, OwnComments comments) => comments.ShowAsync(done));
        own.MapForm<OwnComments>(CommentPaths.Delete, (comments, form) => comments.DeleteAsync(form["id"]))
            .AllowDiskReserve();
        own.MapForm<OwnComments>(CommentPaths.Mute, (comments, form) => comments.MuteAsync(form["id"]))
            .AllowDiskReserve();

        var reports = routes.MapPages((_, _) => CommentSettings.Record.Read(records).Enabled);
        reports.MapGet(CommentPaths.Report, (ReportForms forms) => forms.ShowAsync());
        reports.MapForm<ReportForms>(CommentPaths.Report, (forms, form) => forms.SendAsync(form), FormLimit.Fields);

        var contact = routes.MapPages((_, _) => CommentSettings.Record.Read(records).Contact);
        contact.MapGet(CommentPaths.Contact, (string? version, ContactForms forms) => forms.ShowAsync(version));
        contact.MapForm<ContactForms>(CommentPaths.Contact, (forms, form) => forms.SendAsync(form), FormLimit.Fields);

        // The token is the only credential, and a mailbox provider posts from elsewhere.
        var mail = routes.MapGroup("").ExcludeFromDescription();
        mail.MapGet(CommentPaths.StopMail, (string? token, CommentMailForms forms) => forms.AskAsync(token));
        mail.MapPost(CommentPaths.StopMail, (string? token, CommentMailForms forms) => forms.StopAsync(token))
            .AllowDiskReserve();

        var inner = routes.MapGroup("").ExcludeFromDescription();
        inner.MapPost(ThreadQuery.Path, (ThreadQuery query, ThreadReader reader, CancellationToken cancellation) =>
            reader.ReadAsync(query, waiting: [], cancellation)
        );
        inner.MapGet(QueueSize.Path, (string? sections, WaitingReader waiting, CancellationToken cancellation) =>
            waiting.CountAsync(sections, cancellation)
        );
        inner.MapGet(WaitingItem.Path, (WaitingReader waiting, CancellationToken cancellation) =>
            waiting.ListAsync(cancellation)
        );
        inner.MapPost(
            ExportedThread.Path,
            ([FromBody] CommentedArticle[] articles, CommentExporter exporter, CancellationToken cancellation) =>
                exporter.ExportAsync(articles, cancellation)
        );
        inner.MapPost(
            CommentImport.Path,
            (CommentImport batch, CommentImporter importer, CancellationToken cancellation) =>
                importer.ImportAsync(batch, cancellation)
        );
    }
}
