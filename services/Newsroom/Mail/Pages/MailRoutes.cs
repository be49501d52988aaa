using Broadsheet.Mail;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.Mail.Dns;
using Broadsheet.Newsroom.Mail.Sending;
using Broadsheet.Newsroom.People;

namespace Broadsheet.Newsroom.Mail.Pages;

/// <summary>The pages below <c>/newsroom/mail</c>, for administrators.</summary>
internal static class MailRoutes
{
    public static void Map(IEndpointRouteBuilder pages)
    {
        var group = pages.MapGroup("/mail");
        group.MapGet("", () => PageResults.Render<MailOverviewPage>());
        group.MapPost("/test", async (HttpContext context, DirectMailer mailer) =>
            PageResults.Render<MailOverviewPage>(
                new { Test = await mailer.SendTestAsync(context.Features.Get<Person>()!) }
            )
        );
        group.MapPost("/dns", async (SenderDomainCheck check) =>
            PageResults.Render<MailOverviewPage>(new { Findings = await check.RunAsync() })
        );
        group.MapGet("/messages/{id}", (string id, Mailer mailer, MailFolder folder, UiText text) =>
            mailer.Relay is null && folder.Find(id + ".eml") is { } message
                ? PageResults.Render<StoredMailPage>(new { message })
                : PageResults.Error(new(text["error.notFound"], StatusCodes.Status404NotFound))
        );
    }
}
