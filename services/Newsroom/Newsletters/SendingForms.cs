using Broadsheet.Clients.Audience;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.History;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;
using Broadsheet.Site;
using Broadsheet.Site.Newsletters;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Newsletters;

/// <summary>The list of sendings, and the forms that start and steer them.</summary>
internal sealed class SendingForms(
    AudienceClient audience,
    IngestionClient api,
    StoredArticles articles,
    MailProofs proofs,
    AuditLog audit,
    Actor actor,
    HttpContext context,
    UiText text,
    IOptions<SiteOptions> site,
    TimeProvider clock
)
{
    public async Task<IResult> ShowListAsync(Problem? problem = null)
    {
        var query = context.Request.Query;
        var isPush = query.ContainsKey("push");
        var before = WallTime.Parse(query["before"].ToString(), TimeZoneInfo.Utc);
        var (overview, sendings) = (
            await audience.ReadOverviewAsync(false),
            await audience.ListSendingsAsync(isPush, before)
        );
        if ((overview.Problem ?? sendings.Problem) is { } refusal)
            return PageResults.Error(problem ?? refusal);
        return PageResults.RenderForm<NewslettersPage>(
            new
            {
                Overview = overview.Value,
                Sendings = sendings.Value,
                isPush,
                Done = query["done"].ToString(),
            },
            problem
        );
    }

    /// <summary>The form that mails an article, or without one tests a digest.</summary>
    public async Task<IResult> ShowAsync(
        string? articleId,
        IFormCollection? typed = null,
        Problem? problem = null,
        string? done = null
    )
    {
        var found = string.IsNullOrEmpty(articleId) ? default : await api.Articles.FindAsync(articleId);
        if (found.Problem is { } missing)
            return PageResults.Error(missing);
        return PageResults.RenderForm<SendPage>(
            new
            {
                Article = found.Value,
                Chosen = typed?.GetText("newsletter")
                    ?? context.Request.Query["newsletter"].FirstOrDefault()
                    ?? FindNewsletter(found.Value?.ReadArticle()?.Language),
                Time = typed?.GetText("time"),
                Done = done,
                Reader = typed?.GetText("reader"),
                Headline = (string?)found.Value?.Article?["headline"],
            },
            problem
        );
    }

    // The first newsletter of the edition in which an article appears.
    private string? FindNewsletter(string? language)
    {
        return site.Value.Newsletters.Find(one => GetEdition(one.Language) == GetEdition(language))?.Id;

        string? GetEdition(string? tag) => tag is null ? null : site.Value.EditionFor(tag)?.Language;
    }

    public async Task<IResult> SendAsync(IFormCollection form)
    {
        var articleId = form.GetText("article") is { Length: > 0 } id ? id : null;
        var order = new SendingOrder(form.GetText("newsletter"), articleId);
        if (form.ContainsKey("test") || articleId is null)
        {
            var test = await proofs.TestAsync(await proofs.CreateOrderAsync(articleId), form);
            return await ShowAsync(articleId, form, test.Problem, test.Value);
        }
        var (found, typedTime) = (await api.Articles.FindAsync(articleId), form.GetText("time"));
        var time = typedTime == "" ? null : WallTime.Parse(typedTime, site.Value.FindZone());
        if (found.Value?.State is not (ArticleStates.Published or ArticleStates.Embargoed))
            return await ShowAsync(articleId, form, new(text["newsletters.notPublic"], StatusCodes.Status409Conflict));
        if (typedTime != "" && !(time > clock.GetUtcNow()))
            return await ShowAsync(articleId, form, new Problem(text["publish.error.time"]).At("time"));
        var embargo = found.Value.ReadArticle()!.Embargo;
        var sent = await audience.SendAsync(order with { ArticleId = found.Value.Id, Due = time, Embargo = embargo });
        if (!sent.Ok)
            return await ShowAsync(articleId, form, sent.Problem);
        var name = site.Value.FindNewsletter(order.Newsletter)?.Name;
        await audit.RecordAsync(actor, "sending.ordered", name, $"/newsroom/articles/{found.Value.Id}");
        return Results.Redirect(NewsletterRoutes.Url + "?done=ordered");
    }

    public async Task<IResult> ShowResultsAsync(string id, string? after, string? done)
    {
        var results = await audience.ReadResultsAsync(id, after);
        return results.Ok
            ? PageResults.Render<SendingPage>(new { Results = results.Value, done })
            : PageResults.Error(results.Problem);
    }

    public async Task<IResult> ActAsync(string id, SendingAction action)
    {
        var isUndo = action == SendingAction.UndoSuppressions;
        if (isUndo && !actor.May(Permissions.Administer))
            return PageResults.Error(new(text["sending.needsAdministrator"], StatusCodes.Status403Forbidden));
        var changed = await audience.ActAsync(id, action);
        if (!changed.Ok)
            return await ShowListAsync(changed.Problem);
        await audit.RecordAsync(actor, $"sending.{action}", id, NewsletterRoutes.Url);
        if (isUndo)
            return Results.Redirect($"{NewsletterRoutes.Url}/sendings/{changed.Value.Id}?done=undone");
        return Results.Redirect(NewsletterRoutes.Url + (changed.Value.IsPush ? "?push" : ""));
    }

    public async Task<IResult> ReleaseAsync()
    {
        if (await audience.ReleaseHoldAsync() is { } problem)
            return await ShowListAsync(problem);
        await audit.RecordAsync(actor, "sending.released", url: NewsletterRoutes.Url);
        return Results.Redirect(NewsletterRoutes.Url);
    }

    public async Task<IResult> RestoreReadersAsync()
    {
        if (await audience.RestoreDoubtfulAsync() is { } problem)
            return await ShowListAsync(problem);
        await audit.RecordAsync(actor, "readers.restored", url: NewsletterRoutes.Url);
        return Results.Redirect(NewsletterRoutes.Url + "?done=restored");
    }

    public async Task<IResult> CorrectAsync(string id, string? fingerprint)
    {
        var found = await articles.FindAsync(id);
        if (found.Value is not { Article: var article })
            return PageResults.Error(found.Problem!);
        var isPublic = found.Value.State == ArticleStates.Published;
        var note = article
            .Notes.Where(note => fingerprint is null || fingerprint == GetFingerprint(note))
            .MaxBy(note => note.Time);
        if (isPublic && note is null)
            return PageResults.Error(new(text["newsletters.noNote"], StatusCodes.Status409Conflict));
        var order = new CorrectionOrder(article.Id, article.Language, CorrectionKey.Withdrawn);
        if (isPublic)
            order = order with { Key = CorrectionKey.ForNote(note!), NoteTime = note!.Time };
        var sent = await audience.CorrectAsync(order);
        if (!sent.Ok)
            return PageResults.Error(sent.Problem);
        await audit.RecordAsync(actor, "sending.corrected", article.Headline, $"/newsroom/articles/{article.Id}");
        return Results.Redirect($"/newsroom/articles/{article.Id}?corrected#mail");
    }

    public static string GetFingerprint(ArticleNote note) => CorrectionKey.GetFingerprint(CorrectionKey.ForNote(note));
}
