using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Layout;

namespace Broadsheet.Newsroom.History;

/// <summary>Responds to the pages and forms of a stored article.</summary>
internal sealed class HistoryPages(
    StoredArticles stored,
    IngestionClient api,
    ActionForms forms,
    Actor actor,
    UiText text
)
{
    private const int VersionsPerPage = 30;
    private const int MostListed = 500;

    /// <summary>The article's page, with the versions up to <paramref name="upTo"/>.</summary>
    public Task<IResult> ShowAsync(string id, string? done, int? upTo) => WithArticleAsync(id, current =>
        {
            var key = "history.done." + done;
            var feedback = text.Find(key) is not null ? new Feedback("good", text[key]) : null;
            return RenderArticleAsync(current, feedback, StatusCodes.Status200OK, upTo);
        });

    /// <summary>The difference of two versions; by default of the newest and the one before.</summary>
    public Task<IResult> CompareAsync(string id, int? from, int? to) => WithArticleAsync(id, async current =>
        {
            var (articleId, newest) = (current.Article.Id, current.Article.Version);
            var later = to ?? newest;
            var previous = await FindPreviousAsync(articleId, later);
            var earlier = from ?? previous;
            if (Math.Min(earlier, later) < 1 || Math.Max(earlier, later) > newest)
                return PageResults.Error(new(text["history.noVersion", newest], StatusCodes.Status404NotFound));
            var difference = api.Articles.CompareAsync(articleId, earlier, later);
            var versions = await Task.WhenAll(
                new[] { earlier, later }.Select(version => api.Articles.FindVersionAsync(articleId, version))
            );
            return ((await difference).Problem ?? versions[0].Problem ?? versions[1].Problem) is { } problem
                ? PageResults.Error(problem)
                : PageResults.Render<DiffPage>(
                    new
                    {
                        Current = current,
                        Previous = previous,
                        Next = (await api.Articles.ListVersionsAsync(articleId, later, 1).RequireAsync())
                            .FirstOrDefault()
                            ?.Version,
                        Difference = (await difference).Value,
                        Versions = versions.Select(version => version.Value!).ToArray(),
                    }
                );
        });

    /// <summary>The receipts of a killed article, or else the form that kills it.</summary>
    public Task<IResult> ShowKillAsync(string id) => WithArticleAsync(id, async current =>
        {
            if (current.State != ArticleStates.Killed)
                return actor.May(Permissions.Kill)
                    ? PageResults.Render<KillPage>(new { Current = current })
                    : PageResults.Error(new(text["error.needsKill"], StatusCodes.Status403Forbidden));
            var progress = await api.Articles.ReadKillAsync(current.Article.Id);
            return progress.Ok
                ? PageResults.Render<KillReceiptsPage>(new { Current = current, Progress = progress.Value })
                : PageResults.Error(progress.Problem);
        });

    public async Task<IResult> SubmitAsync(string id, string name, IFormCollection form)
    {
        var found = await stored.FindAsync(id);
        if (found.Value is not { } current)
            return await RejectAsync(null, name, form, found.Problem!);
        var action = forms
            .Read(name, form, current.Article)
            .Then<ArticleAction>(read => read with { MayPrecedeOriginal = form.ContainsKey(ReleaseCheck.AheadField) });
        var outcome = action.Ok ? await stored.ApplyAsync(current, form["seen"], action.Value) : action.Problem;
        if (outcome.Value is not { } done)
            return await RejectAsync(current, name, form, outcome.Problem!);
        if (done.Notice is null)
            return Results.Redirect(current.Url + (name == "kill" ? "/kill" : "?done=" + done.Name));
        // A notice does not travel in a URL, where anybody could write one.
        var warning = new Feedback("warn", $"{text["history.done." + done.Name]} {done.Notice}");
        return await WithArticleAsync(id, changed => RenderArticleAsync(changed, warning, StatusCodes.Status200OK));
    }

    /// <summary>
    /// Erases a killed article. It does not read it first, so that a failed erasure can be sent again.
    /// </summary>
    public async Task<IResult> EraseAsync(string id, IFormCollection form)
    {
        var erased = form.ContainsKey("confirm")
            ? await stored.EraseAsync(id)
            : new Problem(text["erase.needsConfirmation"]).At("confirm");
        return erased.Ok
            ? PageResults.Render<ErasedPage>(new { Report = erased.Value })
            : await RejectAsync((await stored.FindAsync(id)).Value, "erase", form, erased.Problem);
    }

    private async Task<IResult> RejectAsync(
        ArticleOverview? current,
        string name,
        IFormCollection form,
        Problem problem
    )
    {
        if (current is null)
            return PageResults.Error(problem);
        var rejection = new Feedback("bad", problem.Detail)
        {
            Action = name,
            Field = problem.Field,
            Form = form,
        };
        var page =
            name == "kill" && current.State != ArticleStates.Killed
                ? PageResults.Render<KillPage>(new { Current = current, Feedback = rejection }, problem.Status)
                : await RenderArticleAsync(current, rejection, problem.Status);
        return new RejectedForm(problem, _ => page);
    }

    private async Task<IResult> WithArticleAsync(string id, Func<ArticleOverview, Task<IResult>> respond)
    {
        var current = await stored.FindAsync(id);
        return current.Ok ? await respond(current.Value) : PageResults.Error(current.Problem);
    }

    private async Task<IResult> RenderArticleAsync(
        ArticleOverview current,
        Feedback? feedback,
        int status,
        int? upTo = null
    )
    {
        var last = Math.Clamp(upTo ?? int.MaxValue, 1, current.Article.Version);
        var versions = await ListUpToAsync(current.Article.Id, last, Math.Min(last, VersionsPerPage));
        var plans = await api.Articles.ListPlansAsync(current.Article.Id);
        return (versions.Problem ?? plans.Problem) is { } problem
            ? PageResults.Error(problem)
            : PageResults.Render<ArticlePage>(
                new
                {
                    Current = current,
                    Versions = versions.Value,
                    Plans = plans.Value,
                    Feedback = feedback,
                },
                status
            );
    }

    private async Task<int> FindPreviousAsync(string id, int version)
    {
        var before = Math.Max(1, version - 1);
        return (await ListUpToAsync(id, before, 1).RequireAsync()).LastOrDefault()?.Version ?? before;
    }

    private async Task<Result<ListedVersion[]>> ListUpToAsync(string id, int last, int count)
    {
        var listed = await api.Articles.ListVersionsAsync(id, last - count, count);
        // The numbers have a gap if the article has been restored into a lost database.
        if (listed.Value?.Count(version => version.Version <= last) < count)
            listed = await api.Articles.ListVersionsAsync(id, 0, MostListed);
        return listed.Ok ? listed.Value.Where(version => version.Version <= last).TakeLast(count).ToArray() : listed;
    }
}
