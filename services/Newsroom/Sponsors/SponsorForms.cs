using System.Globalization;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Disk;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;
using Broadsheet.Site.Sponsors;
using Broadsheet.Site.Terms;
using Broadsheet.Web;

namespace Broadsheet.Newsroom.Sponsors;

/// <summary>The pages of sponsors, and their forms.</summary>
internal sealed class SponsorForms(IngestionClient api, AuditLog audit, Actor actor, HttpContext context, UiText text)
{
    public const string Url = "/newsroom/sponsors";

    private const int MaxSections = 500;

    public static void Map(RouteGroupBuilder pages)
    {
        var group = pages.MapGroup("/sponsors").Require(Permissions.Administer);
        group.MapGet("", (SponsorForms forms) => forms.ListAsync());
        group.MapGet("/new", (SponsorForms forms) =>
            forms.ShowAsync(new() { Slots = Enum.GetValues<SponsorSlot>() }, 0)
        );
        group.MapPost("/new", (SponsorForms forms) => forms.SaveAsync(""));
        group.MapGet("/{id}", (string id, SponsorForms forms) => forms.ShowAsync(id));
        group.MapPost("/{id}", (string id, SponsorForms forms) => forms.SaveAsync(id));
        group.MapPost("/{id}/delete", (string id, SponsorForms forms) => forms.DeleteAsync(id)).AllowDiskReserve();
    }

    private async Task<IResult> ListAsync()
    {
        var all = await api.Sponsors.ListAsync();
        return all.Ok
            ? PageResults.Render<SponsorListPage>(new { All = all.Value, context.Request.Query })
            : PageResults.Error(all.Problem);
    }

    private async Task<IResult> ShowAsync(string id)
    {
        var found = await api.Sponsors.FindAsync(id);
        return found.Ok ? await ShowAsync(found.Value.Sponsor, found.Value.Version) : PageResults.Error(found.Problem);
    }

    private async Task<IResult> ShowAsync(Sponsor sponsor, int version, Problem? problem = null)
    {
        var sections = (await api.Terms(TermKind.Section).ListAsync(MaxSections).RequireAsync()).Items;
        return PageResults.RenderForm<SponsorPage>(
            new
            {
                Sponsor = sponsor,
                Version = version,
                Sections = sections,
            },
            problem
        );
    }

    private async Task<IResult> SaveAsync(string id)
    {
        var read = await RequestForm.ReadFieldsAsync(context.Request, FormLimit.Fields);
        if (read.Value is not { } form)
            return PageResults.Error(read.Problem!);
        Problem? problem = null;
        var sponsor = new Sponsor
        {
            Id = id,
            Name = form.GetText("name"),
            Text = form.GetText("text"),
            Url = form.GetText("url"),
            Picture = form.GetText("picture") is [_, ..] mediaId ? new() { MediaId = mediaId } : null,
            Slots = [.. Enum.GetValues<SponsorSlot>().Where(slot => form["slots"].Contains(slot.ToString()))],
            Sections = [.. form["sections"].OfType<string>()],
            FirstDay = ReadDay("firstDay"),
            LastDay = ReadDay("lastDay"),
        };
        var version = int.TryParse(form.GetText("version"), CultureInfo.InvariantCulture, out var number) ? number : 0;
        var saved = problem ?? await api.Sponsors.SaveAsync(sponsor, version);
        if (!saved.Ok)
            return await ShowAsync(sponsor, version, saved.Problem);
        await audit.RecordAsync(actor, "sponsor.saved", sponsor.Name, $"{Url}/{saved.Value.Sponsor.Id}");
        return Results.Redirect(Url + "?saved");

        DateOnly? ReadDay(string name)
        {
            if (DateOnly.TryParseExact(form.GetText(name), "O", CultureInfo.InvariantCulture, default, out var day))
                return day;
            if (form.GetText(name).Length > 0)
                problem = new Problem(text["sponsors.badDay"]).At(name);
            return null;
        }
    }

    private async Task<IResult> DeleteAsync(string id)
    {
        var found = await api.Sponsors.FindAsync(id);
        if ((found.Problem ?? await api.Sponsors.DeleteAsync(id)) is { } problem)
            return PageResults.Error(problem);
        await audit.RecordAsync(actor, "sponsor.deleted", found.Value!.Sponsor.Name);
        return Results.Redirect(Url + "?deleted");
    }
}
