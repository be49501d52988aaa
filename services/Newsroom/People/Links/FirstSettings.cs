using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Articles;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Site.Settings;

namespace Broadsheet.Newsroom.People.Links;

/// <summary>The name, language and time zone for which the first administrator of a new site is asked.</summary>
internal sealed class FirstSettings(IngestionClientFactory clients, AuditLog audit, UiText text)
{
    /// <summary>The beginning of their names in the form.</summary>
    public const string Prefix = "site.";

    private const int MoreThanSamples = 500;

    private static readonly string[] Fields = ["name", "language", "timeZone"];
    private static readonly Actor Reader = Actor.SiteReader with { Permissions = (Permissions)Role.Administrator };

    /// <summary>The settings of a site without articles of its own; null for any other.</summary>
    public async Task<SettingsVersion?> FindForNewSiteAsync()
    {
        var api = clients.Create(Reader);
        var stored = await api.Articles.ListAsync(new(MoreThanSamples)).RequireAsync();
        var samples = await api.Operations.ListSamplesAsync().RequireAsync();
        return stored.Articles.Count() > samples.Articles ? null : await api.Settings.ReadAsync().RequireAsync();
    }

    /// <summary>Saves the fields that are filled in. A form without any changes nothing.</summary>
    public async Task<Problem?> SaveAsync(IFormCollection form, Actor actor)
    {
        var changes = new JsonObject();
        foreach (var field in Fields.Where(field => form.GetText(Prefix + field) != ""))
            changes[field] = form.GetText(Prefix + field);
        if (changes.Count == 0)
            return null;
        var zone = (string?)changes["timeZone"];
        if (zone is not null && TimeZoneIds.Find(zone) is null)
            return new Problem(text["join.badZone"]).At("site.timeZone");

        if (await FindForNewSiteAsync() is { } current)
        {
            if (!current.Fixed.ContainsKey("translateDefaultSection"))
                changes["translateDefaultSection"] = true;
            // The sample has a Persian edition, and no edition may have the main language.
            var others = current.Settings.Editions!.Where(edition => edition.Language != (string?)changes["language"]);
            changes["editions"] = JsonSerializer.SerializeToNode(others, JsonDefaults.Options);
        }
        var saved = await clients.Create(actor).Settings.ChangeAsync(changes, version: 0);
        if (saved.Ok)
            await audit.RecordAsync(actor, "settings.changed", null, "/newsroom/settings/history");
        return saved.Problem;
    }
}
