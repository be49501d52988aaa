using System.Globalization;
using Broadsheet.Api.Retries;
using Broadsheet.Contracts;
using Broadsheet.Localization;
using Broadsheet.Site;
using Broadsheet.Site.Languages;
using Broadsheet.Text;
using Broadsheet.Text.Html;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Options;

namespace Broadsheet.Api.Ops;

/// <summary>
/// A request for an operators' page, and its responses. A browser gets a whole document. Newsroom gets the content,
/// with links below <c>/newsroom</c> and in the person's language, and puts its own frame around it.
/// </summary>
public sealed class OpsRequest(HttpContext context)
{
    /// <summary>The key in <see cref="HttpContext.Items"/> of the token that the session's forms send back.</summary>
    public const string FormTokenItem = "proof";

    private const int MaxSubject = 200;

    public HttpContext Context => context;

    public CancellationToken Aborted => context.RequestAborted;

    /// <summary>The form, which <c>OpsRoutes</c> has read and checked.</summary>
    public IFormCollection Form => context.Request.Form;

    public SiteOptions Site => context.RequestServices.GetRequiredService<IOptions<SiteOptions>>().Value;

    /// <summary>Whether Newsroom sends the request for a person whom it has signed in.</summary>
    public bool IsFromNewsroom => context.Features.Get<ApiKeyRecord>() is not null;

    /// <summary>The texts that these pages share with the newsroom, such as those of problems.</summary>
    public TextCatalog NewsroomTexts => Site.GetTexts().Open(TextSet.Newsroom, context.Request.ListLanguages());

    public OpsPage Page =>
        new(context.RequestServices.GetRequiredService<TimeProvider>().GetUtcNow())
        {
            Root = IsFromNewsroom ? "/newsroom" : "/ops",
            Catalog = Site.GetTexts().Open(TextSet.Ops, context.Request.ListLanguages()),
            Zone = Site.FindZone(),
            FormToken = (string?)context.Items[FormTokenItem],
        };

    /// <summary>Makes this type a parameter of endpoints.</summary>
    public static ValueTask<OpsRequest?> BindAsync(HttpContext context) => new(new OpsRequest(context));

    /// <summary>The lines of a field, without empty ones.</summary>
    public List<string> ReadLines(string name) =>
        [.. Form[name].ToString().Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)];

    /// <summary>Renders a view. With a problem, the response has its status.</summary>
    /// <param name="title">Title of the page.</param>
    /// <param name="view">Makes the content.</param>
    /// <param name="problem">The reason why the request was rejected.</param>
    /// <param name="refills">Whether the page has the rejected form, so that its fields keep what was typed.</param>
    public IResult Show(string title, Func<OpsPage, SafeHtml> view, Problem? problem = null, bool refills = false)
    {
        if (problem is not null)
            problem = NewsroomTexts.Translate(problem);
        var page = Page with { Done = DescribeDone(), Problem = problem };
        var content = view(refills && problem is not null ? page with { Entered = Form } : page);
        if (problem is not null && RequestForm.FindField(context, problem) is { } field)
        {
            var error = new FieldError(field, problem.Detail)
            {
                Action = page.Root + context.Request.Path.Value!["/ops".Length..],
                FindSent = name => context.Features.Get<IFormFeature>()?.Form?[name],
            };
            content = SafeHtml.FromTrusted(error.PlaceIn(content.ToString()));
        }
        context.Response.Headers.CacheControl = "no-store";
        if (IsFromNewsroom)
            context.Response.Headers[OpsHeaders.Title] = Uri.EscapeDataString(title);
        else
            content = context.RequestServices.GetRequiredService<OpsLayout>()(this, title, content);
        var result = Results.Text(content.ToString(), "text/html; charset=utf-8", statusCode: problem?.Status);
        return problem is null ? FormResults.Keep(result) : result;
    }

    /// <summary>Records an act and redirects to a page, which then shows the text <c>done.ACT</c>.</summary>
    public IResult Finish(string path, string act, string? subject = null, int count = 0, int other = 0)
    {
        Record(act, subject);
        return Redirect(path, act, count, other);
    }

    /// <summary>Redirects to a page, which then shows the text <c>done.DONE</c>.</summary>
    public IResult Redirect(string path, string done, int count = 0, int other = 0) =>
        Results.Redirect(
            string.Create(CultureInfo.InvariantCulture, $"{Page.Root}/{path}?done={done}&count={count}&other={other}")
        );

    /// <summary>Tells the audit log of an act. Newsroom records those of its people from the response.</summary>
    public void Record(string act, string? subject = null)
    {
        var name = subject is null ? null : PlainText.Truncate(subject, MaxSubject);
        ApiAudit.Note(context.Request, act, name);
        if (!IsFromNewsroom)
            return;
        context.Response.Headers[OpsHeaders.Act] = act;
        if (name is not null)
            context.Response.Headers[OpsHeaders.Subject] = Uri.EscapeDataString(name);
    }

    private string? DescribeDone()
    {
        var query = context.Request.Query;
        var key = "done." + query["done"];
        return Page.Catalog.Find(key) is not null
            ? Page[key, ("count", ReadNumber("count")), ("known", ReadNumber("other"))]
            : null;

        int ReadNumber(string name) => int.TryParse(query[name], CultureInfo.InvariantCulture, out var n) ? n : 0;
    }
}
