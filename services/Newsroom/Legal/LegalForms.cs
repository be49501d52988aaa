using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Drafts;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Site;
using Broadsheet.Site.Languages;
using Broadsheet.Site.Legal;
using Broadsheet.Site.Urls;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Legal;

/// <summary>The page that names the legal pages. The names of an edition's fields begin with its language.</summary>
internal sealed class LegalForms(
    IngestionClient api,
    IOptions<SiteOptions> site,
    DraftWorkflow workflow,
    PageDrafts drafts,
    AuditLog audit,
    Actor actor,
    UiText text
)
{
    public const string Url = "/newsroom/legal";

    private readonly LegalClient legal = new(api);

    public static void Map(RouteGroupBuilder pages)
    {
        var group = pages.MapGroup("/legal").Require(Permissions.Administer);
        group.MapGet("", (string? saved, LegalForms forms) => forms.ShowAsync(saved is not null));
        group.MapPost("", (IFormCollection form, LegalForms forms) => forms.SaveAsync(form));
    }

    private async Task<IResult> ShowAsync(bool isSaved)
    {
        var settings = await legal.ReadAsync();
        return settings.Ok
            ? await RenderAsync(settings.Value, null, null, isSaved)
            : PageResults.Error(settings.Problem);
    }

    private async Task<IResult> SaveAsync(IFormCollection form)
    {
        var settings = new LegalSettings
        {
            Main = ReadDetails(form, ""),
            Editions = site.Value.Editions.ToDictionary(
                edition => edition.Language,
                edition => ReadDetails(form, edition.Language + ".")
            ),
            RequiresConsent = form.ContainsKey("requiresConsent"),
        };
        var problem = FindProblem(form, settings) ?? await legal.SaveAsync(settings);
        if (problem is not null)
            return await RenderAsync(settings, form, problem, isSaved: false);
        await audit.RecordAsync(actor, "legal.saved", url: Url);
        return FindNewTitle(form) is { } title ? await OpenDraftAsync(title) : Results.Redirect(Url + "?saved");
    }

    private string? FindNewTitle(IFormCollection form)
    {
        var key = form["write"].ToString() switch
        {
            "imprint" => "legalImprint",
            "privacy" => "legalPrivacy",
            "terms" => "legalTerms",
            _ => null,
        };
        return key is null ? null : site.Value.GetReaderTexts(site.Value.Language)[key];
    }

    // The settings name the page already, so nobody has to come back after publishing it.
    private async Task<IResult> OpenDraftAsync(string title)
    {
        var slug = Slug.Create(Slug.Respell(title, site.Value.Language));
        var pending = await drafts.ListPendingAsync(CancellationToken.None);
        if (pending.FirstOrDefault(one => (string?)DraftArticle.Parse(one.Article)["slug"] == slug) is { } begun)
            return Results.Redirect(begun.GetUrl() + "?legal");

        var draft = await drafts.OpenAsync(slug, CancellationToken.None);
        if (draft.Problem?.Status == StatusCodes.Status404NotFound)
            draft = await workflow.CreateAsync(
                new()
                {
                    ["language"] = site.Value.Language,
                    ["headline"] = title,
                    ["slug"] = slug,
                },
                CancellationToken.None,
                isPage: true
            );
        return draft.Ok ? Results.Redirect(draft.Value.GetUrl() + "?legal") : PageResults.Error(draft.Problem);
    }

    private LegalDetails ReadDetails(IFormCollection form, string prefix)
    {
        return new()
        {
            Imprint = ReadField("imprint") ?? ReadField("imprintUrl"),
            Privacy = ReadField("privacy") ?? ReadField("privacyUrl"),
            Terms = ReadField("terms") ?? ReadField("termsUrl"),
            PostalAddress = ReadField("postalAddress")?.ReplaceLineEndings("\n"),
        };

        string? ReadField(string name)
        {
            if (form["write"] == prefix + name && FindNewTitle(form) is { } title)
                return Slug.Create(Slug.Respell(title, site.Value.Language));
            var value = form[prefix + name].ToString().Trim();
            return value == "" ? null : value;
        }
    }

    private Problem? FindProblem(IFormCollection form, LegalSettings settings)
    {
        foreach (var name in form.Keys.Where(name => name.EndsWith("Url", StringComparison.Ordinal)))
        {
            var url = form[name].ToString().Trim();
            if (url == "")
                continue;
            if (!LegalDetails.IsUrl(url))
                return new Problem(text["legal.badUrl", url]).At(name);
            if (form[name[..^"Url".Length]].ToString() != "")
                return new Problem(text["legal.pageAndUrl", url]).At(name);
        }
        return settings is { RequiresConsent: true, Main.Terms: null }
            ? new Problem(text["legal.needsTerms"]).At("requiresConsent")
            : null;
    }

    private async Task<IResult> RenderAsync(
        LegalSettings settings,
        IFormCollection? typed,
        Problem? problem,
        bool isSaved
    )
    {
        var pages = await api.Pages.ListAsync();
        if (!pages.Ok)
            return PageResults.Error(pages.Problem);
        return PageResults.RenderForm<LegalPage>(
            new
            {
                Settings = settings,
                pages.Value.Pages,
                Typed = typed,
                IsSaved = isSaved,
            },
            problem
        );
    }
}
