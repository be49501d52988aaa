using System.Text.Json;
using Broadsheet.Api;
using Broadsheet.Content.Articles;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Hosting.Disk;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Intake.Articles;
using Broadsheet.Site;
using Broadsheet.Text;
using Broadsheet.Text.Json;
using Broadsheet.Web;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Intake.Api;

/// <summary>
/// Accepts an article that a client sends as a whole. The answer has warnings: members that are now missing, and
/// reasons why readers may not see the article.
/// </summary>
internal static class ArticleStatement
{
    private const int MaxIgnored = 20;
    private const int MaxName = 80;

    /// <summary>
    /// Accepts the article. With <c>If-Match</c> it is stored before the answer, and refused if a newer version exists.
    /// </summary>
    public static async Task<IResult> AcceptAsync(HttpRequest request, ArticleRequest sent, PendingArticle pending)
    {
        var services = request.HttpContext.RequestServices;
        var cancellation = request.HttpContext.RequestAborted;
        var article = pending.Article;
        if (EntityVersion.Parse(request.Headers.IfMatch) is not { } expected)
            return EntityVersion.Unreadable.ToHttpResult();
        if (expected > 0)
            return await services.GetRequiredService<ArticleEditSender>().ReplaceAsync(article.Id, request, sent);

        var receipts = await services.GetRequiredService<IAcceptanceStore>().FindAsync(article.Id, cancellation);
        if (receipts is not null && EntityVersion.CheckAbsent(request) is { } exists)
            return exists.ToHttpResult();
        pending = pending.LimitTo(RequestActor.GetSections(request)).MarkImport(request);
        var previewer = services.GetRequiredService<ArticlePreviewer>();
        var report = (await previewer.PreviewAsync([pending], receipts is null ? [] : [article.Id], cancellation))[0];
        if (report.Refusal is not null)
            return report.Refusal.ToHttpResult();
        pending = pending.AddChanges(report);
        var reviews = await services
            .GetRequiredService<ArticleIntake>()
            .AcceptAsync([pending], cancellation, WritePriority.Normal);
        var accepted = ArticlesApi.ToAcceptedArticle(
            article.Id,
            services.GetRequiredService<IOptions<SiteOptions>>().Value
        ) with
        {
            Ignored = FindIgnored(sent),
            Cleared = report.Cleared,
            Plan = report.Plan,
            Notices = ChangeNotice.Append(report.Notices, ArticleNormalizer.DescribeExcessMedia(sent.ToDraft())),
        };
        return TypedResults.Accepted(
            $"/api/articles/{article.Id}",
            accepted.AddOutcome(pending, reviews.GetValueOrDefault(article.Id))
        );
    }

    /// <summary>Reads the article of a request, and names what is ignored in the header of its response.</summary>
    internal static Result<ArticleRequest> Parse(HttpRequest request, byte[] json, string? timeZone) =>
        Parse(json, timeZone)
            .Then<ArticleRequest>(sent =>
                UnknownFields.NoteInHeader(request.HttpContext, ListUnused(sent)) ?? Result.Success(sent)
            );

    /// <summary>Reads an article whose response will name its unknown fields, the nested ones too.</summary>
    internal static Result<ArticleRequest> Parse(byte[] json, string? timeZone)
    {
        var parsed = ArticleRequest.Parse(json, timeZone);
        if (parsed.Value is not { } sent || JsonInput.Parse<object>(json).Value is not JsonElement body)
            return parsed;
        var unknown = new Dictionary<string, JsonElement>(sent.Unknown ?? []);
        foreach (var path in NestedFields.ListUnknown<ArticleRequest>(body))
            unknown.TryAdd(path, default);
        return sent with { Unknown = unknown };
    }

    /// <summary>The fields that are unknown, and those whose value cannot be used or is used only in part.</summary>
    internal static IReadOnlyList<string> ListUnused(ArticleRequest sent)
    {
        List<string> unused = [.. FindIgnored(sent) ?? [], .. ArticleNormalizer.ListUnusableFields(sent.ToDraft())];
        if (sent.Notes?.Any(ArticleNotes.IsCut) == true)
            unused.Add("notes");
        return unused;
    }

    /// <summary>Names of members that were not read; null if there are none.</summary>
    internal static IReadOnlyList<string>? FindIgnored(ArticleRequest sent)
    {
        var applied = ImpliedRestriction.Find(sent)?.Field;
        var names = (sent.Unknown ?? []).Keys.Where(name => name != applied).Take(MaxIgnored).ToList();
        return names is [] ? null : names.ConvertAll(name => PlainText.ToLine(name, MaxName) ?? "");
    }
}
