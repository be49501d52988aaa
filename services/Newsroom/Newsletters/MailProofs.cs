using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.History;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;

namespace Broadsheet.Newsroom.Newsletters;

/// <summary>Previews and tests, for the newsletter and the kind of reader that the request names.</summary>
internal sealed class MailProofs(AudienceClient audience, StoredArticles articles, HttpContext context)
{
    public const string Member = "member";

    /// <summary>The order for an article, or without one for the next digest.</summary>
    public async Task<Result<SendingOrder>> CreateOrderAsync(string? articleId)
    {
        if (string.IsNullOrEmpty(articleId))
            return new SendingOrder("", null);
        var found = await articles.FindAsync(articleId);
        return found.Then<SendingOrder>(stored => new SendingOrder("", stored.Article.Id)
        {
            Draft = stored.State == ArticleStates.Embargoed ? stored.Article : null,
        });
    }

    public async Task<IResult> PreviewAsync(Result<SendingOrder> order)
    {
        var query = context.Request.Query;
        var preview = order.Ok
            ? await audience.PreviewAsync(
                order.Value with
                {
                    Newsletter = query["newsletter"].ToString(),
                    IsForMember = query["reader"] == Member,
                }
            )
            : order.Problem;
        return preview.Ok
            ? Results.Content(preview.Value.Html, "text/html; charset=utf-8")
            : PageResults.Error(preview.Problem);
    }

    /// <summary>Mails the editor, and returns the name of the outcome.</summary>
    public async Task<Result<string>> TestAsync(Result<SendingOrder> order, IFormCollection form)
    {
        if (!order.Ok)
            return order.Problem;
        var test = order.Value with
        {
            Newsletter = form.GetText("newsletter"),
            IsForMember = form["reader"] == Member,
            TestTo = context.Features.Get<Person>()!.Email,
        };
        if ((await audience.PreviewAsync(test)).Problem is { } problem)
            return problem;
        var overview = await audience.ReadOverviewAsync(hasCharts: false).RequireAsync();
        return overview.HasRelay ? "tested" : "testSaved";
    }
}
