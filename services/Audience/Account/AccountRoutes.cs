using Broadsheet.Hosting.Disk;
using Broadsheet.Site.Newsletters;
using Broadsheet.Web;

namespace Broadsheet.Audience.Account;

/// <summary>
/// The newsletters' endpoints. None uses a cookie: the secret of a link is the only credential, so no other site can
/// act for a reader. GET changes nothing, because scanners open every link of a mail.
/// </summary>
internal static class AccountRoutes
{
    // RFC 8058 lets a mailbox provider send its POST as multipart/form-data.
    private static readonly FormLimit Limit = new(16 * 1024, TakesFile: true);

    public static void MapAccount(this IEndpointRouteBuilder routes)
    {
        var open = routes.MapGroup("").ExcludeFromDescription();
        open.MapGet(AccountPaths.Root, (string? language, long? before, SignUp signUp) =>
            signUp.ShowAsync(language, before)
        );
        open.MapPost(AccountPaths.Root, (string? language, HttpRequest request, SignUp signUp) =>
            ReadFormAsync(request, form => signUp.RequestAsync(language, form, request.HttpContext))
        );
        open.MapGet(AccountPaths.Issue, (string? id, SignUp signUp) => signUp.ShowIssueAsync(id ?? ""));
        open.MapGet(AccountPaths.Confirm, (string? token, SignUp signUp) => signUp.AskAsync(token));
        open.MapPost(AccountPaths.Confirm, (string? token, SignUp signUp) => signUp.ConfirmAsync(token));
        open.MapGet(AccountPaths.Manage, (string? token, string? saved, Preferences own) =>
            own.ShowAsync(token, isSaved: saved is not null)
        );
        open.MapPost(AccountPaths.Manage, (string? token, HttpRequest request, Preferences own) =>
                ReadFormAsync(request, form => own.SaveAsync(token, form))
            )
            .AllowDiskReserve();
        open.MapGet(AccountPaths.Unsubscribe, (string? token, string? newsletter, Preferences own) =>
            own.AskToUnsubscribeAsync(token, newsletter)
        );
        open.MapPost(AccountPaths.Unsubscribe, (string? token, string? newsletter, Preferences own) =>
                own.UnsubscribeAsync(token, newsletter)
            )
            .AllowDiskReserve();
        open.MapGet(AccountPaths.Export, (string? token, Preferences own) => own.ExportAsync(token));
        open.MapPost(AccountPaths.Erase, (string? token, Preferences own) => own.EraseAsync(token)).AllowDiskReserve();
        open.MapPost(AccountPaths.Push, (HttpRequest request, PushSignUp push) =>
                ReadFormAsync(request, form => push.SaveAsync(form, request.HttpContext))
            )
            .AllowDiskReserve();
    }

    public static async Task<IResult> ReadFormAsync(
        HttpRequest request,
        Func<IFormCollection, Task<IResult>> handle,
        FormLimit? limit = null
    )
    {
        var form = await RequestForm.ReadFieldsAsync(request, limit ?? Limit);
        return form.Ok
            ? await handle(form.Value)
            : Results.Problem(form.Problem.Detail, statusCode: form.Problem.Status);
    }
}
