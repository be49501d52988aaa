using System.Globalization;
using Broadsheet.Clients.Comments;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;
using Broadsheet.Site.Comments;
using Broadsheet.Site.Terms;

namespace Broadsheet.Newsroom.Comments;

/// <summary>The page that switches comments and the contact form on.</summary>
internal sealed class CommentSettingsForms(
    ModerationClient api,
    IngestionClient site,
    AuditLog audit,
    Actor actor,
    HttpContext context
)
{
    private const int MaxSections = 500;

    public async Task<IResult> ShowAsync()
    {
        var settings = await api.ReadSettingsAsync();
        return settings.Ok ? await ShowAsync(settings.Value, null) : PageResults.Error(settings.Problem);
    }

    public async Task<IResult> SaveAsync(IFormCollection form)
    {
        const StringSplitOptions Entries = StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries;
        var settings = new CommentSettings
        {
            Enabled = form.ContainsKey("enabled"),
            Sections = [.. form["sections"].OfType<string>()],
            Writers = [.. form["writers"].OfType<string>()],
            PreModerate = form.ContainsKey("preModerate"),
            HeldWords = form.GetText("heldWords").Split('\n', Entries),
            CloseAfterDays = int.TryParse(form.GetText("days"), CultureInfo.InvariantCulture, out var days) ? days : -1,
            Contact = form.ContainsKey("contact"),
        };
        if (await api.SaveSettingsAsync(settings) is { } problem)
            return await ShowAsync(settings, problem);
        await audit.RecordAsync(actor, "comment.settingsSaved", url: ModerationRoutes.Settings);
        if (settings.Enabled && form.ContainsKey("accounts"))
        {
            var changed = await site.Settings.ChangeAsync(new() { ["accounts"] = true }, version: 0);
            if (!changed.Ok)
                return await ShowAsync(settings, changed.Problem);
            await audit.RecordAsync(actor, "settings.changed", "accounts", "/newsroom/settings/history");
        }
        return Results.Redirect(ModerationRoutes.Settings + "?saved");
    }

    private async Task<IResult> ShowAsync(CommentSettings settings, Problem? problem) =>
        PageResults.RenderForm<CommentSettingsPage>(
            new
            {
                Settings = settings,
                Sections = (await site.Terms(TermKind.Section).ListAsync(MaxSections).RequireAsync()).Items,
                IsSaved = problem is null && context.Request.Query.ContainsKey("saved"),
            },
            problem
        );
}
