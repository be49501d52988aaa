using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;
using Broadsheet.Newsroom.Settings;
using Broadsheet.Site.Newsletters;
using Broadsheet.Site.Settings;

namespace Broadsheet.Newsroom.Newsletters;

/// <summary>
/// The forms for the newsletters and notifications that a site offers. They are part of its settings.
/// </summary>
internal sealed class NewsletterForms(IngestionClient api, AuditLog audit, Actor actor, UiText text)
{
    public static void Map(RouteGroupBuilder group)
    {
        group.MapGet("/edit", (string? id, NewsletterForms forms) => forms.ShowAsync(id));
        group.MapPost("/edit", (IFormCollection form, NewsletterForms forms) => forms.SaveAsync(form));
        group.MapGet("/options", (string? done) => PageResults.Render<NewsletterOptionsPage>(new { done }));
        group.MapPost("/notifications", (IFormCollection form, NewsletterForms forms) => forms.SwitchAsync(form));
    }

    private static NewsletterOptions Read(IFormCollection form) =>
        new()
        {
            Id = form.GetText("id"),
            Name = form.GetText("name"),
            Description = form.GetText("description") is { Length: > 0 } description ? description : null,
            Language = form.GetText("language") is { Length: > 0 } language ? language : null,
            Digest = Enum.TryParse<DigestFrequency>(form["digest"], out var digest) ? digest : DigestFrequency.None,
            Hour = int.TryParse(form["hour"], CultureInfo.InvariantCulture, out var hour) ? hour : -1,
            Day = Enum.TryParse<DayOfWeek>(form["day"], out var day) ? day : DayOfWeek.Friday,
            Mail = SettingsForm.ReadMailIdentity(form, "mail"),
            NamesMirrors = form.ContainsKey("namesMirrors"),
        };

    private async Task<IResult> ShowAsync(string? id, NewsletterOptions? typed = null, Problem? problem = null)
    {
        var current = await api.Settings.ReadAsync();
        if (!current.Ok)
            return PageResults.Error(current.Problem);
        var stored = current.Value.Settings.Newsletters!.FirstOrDefault(newsletter => newsletter.Id == id);
        if ((typed ?? (id is null ? new() : stored)) is not { } shown)
            return PageResults.Error(new(text["newsletters.unknown"], StatusCodes.Status404NotFound));
        return PageResults.RenderForm<NewsletterPage>(new { Newsletter = shown, current.Value.Version }, problem);
    }

    private async Task<IResult> SaveAsync(IFormCollection form)
    {
        var saved = await api.Settings.FindVersionAsync(SettingsForm.ReadVersion(form));
        if (saved.Value is { } basis)
        {
            var (all, edited) = (basis.Settings.Newsletters!.ToList(), Read(form));
            var at = all.FindIndex(newsletter => newsletter.Id == edited.Id);
            if (at >= 0)
                all.RemoveAt(at);
            else
                (at, edited.Id) = (all.Count, Identifiers.Create(edited.Name).TrimStart('-'));
            if (!form.ContainsKey("delete"))
                all.Insert(at, edited);
            saved = await ChangeAsync(
                "newsletters",
                JsonSerializer.SerializeToNode(all, JsonDefaults.Options),
                basis.Version
            );
        }
        return saved.Ok
            ? Results.Redirect(NewsletterRoutes.Url + "/options?done=saved")
            : await ShowAsync(null, Read(form), SettingsForm.ExplainConflict(saved.Problem, text));
    }

    private async Task<IResult> SwitchAsync(IFormCollection form)
    {
        var saved = await ChangeAsync("notifications", form.ContainsKey("on"), version: 0);
        return saved.Ok
            ? Results.Redirect(NewsletterRoutes.Url + "/options?done=saved")
            : PageResults.Error(SettingsForm.ExplainConflict(saved.Problem, text));
    }

    private async Task<Result<SettingsVersion>> ChangeAsync(string field, JsonNode? value, int version)
    {
        var saved = await api.Settings.ChangeAsync(new() { [field] = value }, version);
        if (saved.Ok)
            await audit.RecordAsync(actor, "settings.changed", field, "/newsroom/settings/history");
        return saved;
    }
}
