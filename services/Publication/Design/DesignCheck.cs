using Broadsheet.Clients.Rendering;
using Broadsheet.Contracts;
using Broadsheet.Publication.Settings;
using Broadsheet.Site.Settings;
using Broadsheet.Themes;

namespace Broadsheet.Publication.Design;

/// <summary>Checks that the settings name only themes, fonts and pictures that the site has.</summary>
internal sealed class DesignCheck(DesignStore store, LogoStore logos, RenderingServiceClient rendering)
{
    /// <summary>
    /// The pictures that <paramref name="after"/> needs. A value that has not changed passes, so that another version
    /// of a theme blocks no other setting.
    /// </summary>
    public async Task<Result<List<SitePicture>>> ListPicturesAsync(
        SiteSettings before,
        SiteSettings after,
        bool keep,
        CancellationToken cancellation
    )
    {
        var version = await store.FindThemeAsync(after.Theme!, cancellation);
        var theme = version?.Manifest;
        if (theme is null && after.Theme != before.Theme)
            return new Problem("theme: there is no such theme. It may have been deleted; upload it again.")
                .WithCode("unknownChoice")
                .At("theme");
        foreach (var font in after.Fonts!.Except(before.Fonts!))
            if (!await store.HasFontAsync(font.File, cancellation))
                return new Problem(
                    "fonts: there is no such file. Upload it to /api/site/settings/fonts and give its id."
                )
                    .WithCode("unknownChoice")
                    .At("fonts");

        var wanted = after
            .EditionLogos!.Select(logo => new NamedPicture($"editionLogos, {logo.Key}", logo.Value, IsNew: true))
            .ToList();
        theme ??= new();
        foreach (var (key, value) in after.ThemeSettings!.GetValueOrDefault(theme.Name, []))
        {
            var isNew = before.ThemeSettings!.GetValueOrDefault(theme.Name)?.GetValueOrDefault(key) != value;
            var setting = theme.Settings.GetValueOrDefault(key);
            if (isNew && setting?.FindProblem(value) is { } problem)
                return problem.Prefix($"themeSettings, {key}: ").At($"themeSettings.{after.Theme}.{key}");
            if (setting?.Type == ThemeSettingType.Picture)
                wanted.Add(new($"themeSettings, {key}", value, isNew));
        }

        // A preview shows the failure itself.
        if (
            keep
            && version is { UploadedAt: not null }
            && await TryThemeAsync(version, before, after, cancellation) is { } failure
        )
            return failure;

        var pictures = new List<SitePicture>();
        foreach (var named in wanted.Where(named => named.Id.Length > 0).DistinctBy(named => named.Id))
            if (await logos.FindAsync(named.Id, keep, cancellation) is { } picture)
                pictures.Add(picture);
            else if (named.IsNew)
                return new Problem(
                    $"{named.Field}: there is no such picture. Upload it to /api/site/settings/pictures first."
                ).WithCode("unknownChoice");
        return pictures;
    }

    public async Task<bool> HasThemeAsync(string id, CancellationToken cancellation) =>
        await store.FindThemeAsync(id, cancellation) is not null;

    private async Task<Problem?> TryThemeAsync(
        ThemeVersion version,
        SiteSettings before,
        SiteSettings after,
        CancellationToken cancellation
    )
    {
        var values = after.ThemeSettings!.GetValueOrDefault(version.Manifest.Name, []);
        var earlier = before.ThemeSettings!.GetValueOrDefault(version.Manifest.Name, []);
        if (values.Count == 0 || (before.Theme == after.Theme && values.ToHashSet().SetEquals(earlier)))
            return null;
        var templates = await store.ReadFilesAsync(version, ThemePaths.IsTemplate, cancellation);
        if (!templates.Ok)
            return templates.Problem;
        var report = await rendering.TryThemeAsync(new(version, templates.Value, values), cancellation);
        if (!report.Ok)
            return report.Problem;
        // New values must not break a page. A theme that was accepted with its values is refused only if it misleads.
        var faults = report.Value.Errors.Concat(values.ToHashSet().SetEquals(earlier) ? [] : report.Value.Warnings);
        return faults.FirstOrDefault() is { } error
            ? new Problem($"themeSettings: the theme fails with these values. {error}")
                .WithCode("theme.fails", ("reason", error))
                .At("themeSettings")
            : null;
    }

    private sealed record NamedPicture(string Field, string Id, bool IsNew);
}
