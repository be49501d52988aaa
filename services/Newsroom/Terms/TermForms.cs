using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Terms;

/// <summary>Shows the pages of sections, topics and authors, and sends their forms to the API.</summary>
internal sealed class TermForms(
    IngestionClient api,
    Actor actor,
    AuditLog audit,
    UiText text,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    /// <summary>Topics or authors on a page.</summary>
    public const int PageSize = 50;

    /// <summary>Sections on a page, and terms that a field suggests.</summary>
    public const int MaxListed = 500;

    // A small move ends within this time, and the next page then shows its outcome.
    private const int MoveChecks = 8;
    private static readonly TimeSpan MoveCheckInterval = TimeSpan.FromMilliseconds(250);

    public async Task<IResult> ListAsync(
        TermArea area,
        IQueryCollection query,
        Problem? problem = null,
        IFormCollection? typed = null
    )
    {
        var limit = area.IsSections ? MaxListed : PageSize;
        var page = await api.Terms(area.Kind).ListAsync(limit, query["text"], query["after"]);
        return page.Ok
            ? PageResults.RenderForm<TermsPage>(
                new
                {
                    area,
                    Page = page.Value,
                    query,
                    typed,
                },
                problem
            )
            : PageResults.Error(page.Problem);
    }

    public async Task<IResult> ShowAsync(
        TermArea area,
        string id,
        string? done,
        Problem? problem = null,
        IFormCollection? typed = null
    )
    {
        var term = await api.Terms(area.Kind).FindAsync(id);
        if (!term.Ok)
            return PageResults.Error(term.Problem);
        var others = await api.Terms(area.Kind).ListAsync(MaxListed);
        if (problem?.Status == StatusCodes.Status412PreconditionFailed)
            problem = new(text["terms.outdated"], problem.Status);
        return others.Ok
            ? PageResults.RenderForm<TermPage>(
                new
                {
                    area,
                    Term = term.Value,
                    Others = others.Value,
                    done,
                    typed,
                },
                problem
            )
            : PageResults.Error(others.Problem);
    }

    public async Task<IResult> ShowMovesAsync(TermArea area) =>
        await ListMovesAsync(area) is var page && page.Ok
            ? PageResults.Render<TermMoves>(new { page.Value.Moves })
            : page.Problem.ToResult();

    public async Task<IResult> CreateAsync(TermArea area, IFormCollection form)
    {
        var created = await api.Terms(area.Kind)
            .CreateAsync(
                new() { Name = form.GetText("name"), Parent = area.IsSections ? form.GetText("parent") : null }
            );
        if (!created.Ok)
            return await ListAsync(area, QueryCollection.Empty, created.Problem, form);
        if (!area.IsSections)
            return await FinishAsync(area, "created", created.Value);
        // Sections are created several at a time, and a name is all that one needs.
        await RecordAsync(area, "created", created.Value);
        return Results.Redirect($"{area.Url}?done=created&id={Uri.EscapeDataString(created.Value.Id)}");
    }

    /// <summary>A button of a row. The list comes back with the focus on that button.</summary>
    public async Task<IResult> ArrangeAsync(TermArea area, string id, IQueryCollection query, IFormCollection form)
    {
        var action = form.GetText("action");
        _ = int.TryParse(form["position"], out var position);
        TermChange? change = action switch
        {
            "up" => new() { Position = Math.Max(1, position - 1) },
            "down" => new() { Position = position + 1 },
            "add" => new() { Position = int.MaxValue, IsHidden = false },
            "remove" => new() { Position = 0 },
            "hide" or "show" => new() { IsHidden = action == "hide" },
            _ => null,
        };
        var changed = change is null
            ? new Problem(text["error.notFound"])
            : await api.Terms(area.Kind).ChangeAsync(id, change);
        if (!changed.Ok)
            return await ListAsync(area, query, changed.Problem);
        await RecordAsync(area, action is "hide" or "show" ? action : "ordered", changed.Value);
        return Results.Redirect($"{area.Url}{KeepPlace(query).Add("id", changed.Value.Id).Add("done", action)}");
    }

    public async Task<IResult> SaveAsync(TermArea area, string id, IFormCollection form)
    {
        var known = await api.Terms(area.Kind).FindAsync(id);
        if (known.Value is not { } term)
            return PageResults.Error(known.Problem!);
        var colour = form.ContainsKey("hasColour") ? form.GetText("colour") : "";
        var names = site
            .Value.Editions.Select(edition =>
                KeyValuePair.Create(
                    edition.Language,
                    Read("names." + edition.Language, term.Names?.GetValueOrDefault(edition.Language))
                )
            )
            .Where(name => name.Value is not null)
            .ToDictionary();
        var change = new TermChange
        {
            Name = Read("name", term.Name),
            Parent = Read("parent", TermReport.ToId(SectionLimit.ToPath(term.Parents))),
            Description = Read("description", term.Description),
            Role = Read("role", term.Role),
            Website = Read("website", term.Website),
            Links = form.ContainsKey("links")
                ? form["links"].ToString().Split(['\r', '\n', ' '], StringSplitOptions.RemoveEmptyEntries)
                : null,
            IsHidden = form.ContainsKey("isHidden"),
            Colour = colour.Equals(term.Colour?.Light ?? "", StringComparison.OrdinalIgnoreCase)
                ? null
                : new() { Light = colour },
            Names = names.Count > 0 ? names : null,
        };
        var saved = await api.Terms(area.Kind).ChangeAsync(id, change, ReadVersion(form));
        return !saved.Ok ? await ShowAsync(area, id, null, saved.Problem, form)
            : change is { Name: null, Parent: null } ? await FinishAsync(area, "saved", saved.Value)
            : await FinishAsync(area, "renamed", saved.Value, term);

        // Unchanged fields are not sent, so that they go on following publication.json.
        string? Read(string field, string? value) =>
            form.ContainsKey(field) && form.GetText(field) is var typed && typed != (value ?? "") ? typed : null;
    }

    public async Task<IResult> MergeAsync(TermArea area, string id, IFormCollection form)
    {
        var term = await api.Terms(area.Kind).FindAsync(id);
        var merged = term.Ok ? await api.Terms(area.Kind).MergeAsync(id, form.GetText("into")) : term;
        return merged.Ok
            ? await FinishAsync(area, "merged", merged.Value, term.Value)
            : await ShowAsync(area, id, null, merged.Problem, form);
    }

    public async Task<IResult> SetPhotoAsync(TermArea area, string id, IFormCollection form)
    {
        var changed =
            form.ContainsKey("remove") ? await api.Terms(area.Kind).SetPhotoAsync(id, null)
            : form.Files["photo"] is { Length: > 0 } file
                ? await api.Terms(area.Kind).SetPhotoAsync(id, file.OpenReadStream())
            : new Problem(text["authors.noFile"]).At("photo");
        return changed.Ok
            ? await FinishAsync(area, "saved", changed.Value)
            : await ShowAsync(area, id, null, changed.Problem);
    }

    public async Task<IResult> DeleteAsync(TermArea area, string id)
    {
        var term = await api.Terms(area.Kind).FindAsync(id);
        if ((term.Problem ?? await api.Terms(area.Kind).DeleteAsync(id)) is { } problem)
            return await ShowAsync(area, id, null, problem);
        await audit.RecordAsync(actor, "term.deleted", TermArea.GetFullName(term.Value!), area.Url);
        return Results.Redirect(area.Url + "?done=deleted");
    }

    /// <summary>The search and the page of a list.</summary>
    public static QueryString KeepPlace(IQueryCollection query) =>
        QueryString.Create(query.Where(parameter => parameter.Key is "text" or "after"));

    // A form without a version must not pass for one that overwrites any.
    private static int ReadVersion(IFormCollection form) =>
        int.TryParse(form["version"], out var version) && version > 0 ? version : int.MaxValue;

    private Task<Result<TermListPage>> ListMovesAsync(TermArea area) => api.Terms(area.Kind).ListAsync(limit: 1);

    private Task RecordAsync(TermArea area, string action, TermReport term, TermReport? former = null) =>
        audit.RecordAsync(
            actor,
            "term." + action,
            (former is null ? "" : TermArea.GetFullName(former) + " → ") + TermArea.GetFullName(term),
            area.GetUrl(term.Id)
        );

    private async Task<IResult> FinishAsync(TermArea area, string action, TermReport term, TermReport? former = null)
    {
        await RecordAsync(area, action, term, former);
        for (var check = 0; former is not null && check < MoveChecks; check++)
        {
            await Task.Delay(MoveCheckInterval, time);
            if (await ListMovesAsync(area).OrNullIfUnavailableAsync() is not { Moves.Count: > 0 })
                break;
        }
        return Results.Redirect($"{area.GetUrl(term.Id)}?done={action}");
    }
}
