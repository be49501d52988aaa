using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.Templates;
using Broadsheet.Site;
using Broadsheet.Themes;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Themes;

/// <summary>
/// Loads the theme that the settings name. Until that succeeds, pages keep the one before. As a job it retries, copies
/// the assets and fonts, and has pages on which the theme failed rendered again.
/// </summary>
internal sealed class ThemeCatalog(
    DesignFiles files,
    ThemeWorkspace workspace,
    PageEvictor evictor,
    IOptions<SiteOptions> site,
    TimeProvider time,
    ILogger<ThemeCatalog> logger
) : Job(new("load-theme", TimeSpan.FromMinutes(1))), ISiteRecordListener
{
    private static readonly TimeSpan ReaderPatience = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(5);

    private readonly SemaphoreSlim gate = new(1);
    private readonly HashSet<string> copied = [];
    private volatile Theme? loaded;
    private volatile string? loadProblem;
    private volatile bool hasStalePages;

    public Theme Active => workspace.Theme ?? loaded ?? Theme.BuiltIn;

    /// <summary>A sentence for administrators; null if readers see the theme that the settings name.</summary>
    public string? Problem => IsCurrent ? loaded?.Health?.Problem : loadProblem;

    private bool IsCurrent => (loaded?.Version.Id ?? ShippedThemes.BuiltInId) == site.Value.Theme;

    /// <summary>Lets the first pages after a start or a change wait briefly for their theme.</summary>
    public async ValueTask WaitAsync()
    {
        if (IsCurrent || loadProblem is not null)
            return;
        using var patience = new CancellationTokenSource(ReaderPatience, time);
        try
        {
            await SwitchAsync(patience.Token);
        }
        catch (OperationCanceledException)
        {
            loadProblem = "The theme's files are slow to load.";
        }
        Wake();
    }

    public async Task<Result<Theme>> LoadAsync(string id, CancellationToken cancellation)
    {
        if (files.FindVersion(id) is not { } version)
            return new Problem($"The settings name the theme “{id}”, which the site does not have.");
        var templates = new Dictionary<string, byte[]>();
        foreach (var path in version.Files.Keys.Where(ThemePaths.IsTemplate))
        {
            var content = await files.ReadAsync(version, path, cancellation);
            if (!content.Ok)
                return new Problem($"{path}: {content.Problem.Detail}");
            templates[path] = content.Value;
        }
        try
        {
            return new Theme(version, templates);
        }
        catch (TemplateException exception)
        {
            return new Problem(exception.Message);
        }
    }

    public Task OnChangedAsync(IReadOnlyList<SiteRecord> changed, CancellationToken cancellation)
    {
        if (changed.Any(record => record.Kind is SiteRecordKinds.Settings or SiteRecordKinds.Theme))
            Wake();
        var deleted = changed.Where(record => record is { Kind: SiteRecordKinds.Theme, Json: null });
        return evictor.EvictAsync(deleted.Select(record => PageTags.ForTheme(record.Key)), cancellation);
    }

    public override async Task RunAsync(CancellationToken stopping)
    {
        await SwitchAsync(stopping);
        if (hasStalePages)
        {
            await evictor.EvictAsync([PageTags.Site, PageTags.Home], stopping);
            hasStalePages = false;
        }
        if (loaded?.Health?.Resume() == true)
            await evictor.EvictAsync([PageTags.Fallback], stopping);
        if (!IsCurrent)
            NextPause = RetryInterval;

        var assets = loaded?.Version is { UploadedAt: not null } uploaded ? uploaded.Files.Values : [];
        var needed = assets.Concat(site.Value.GetDesign().Fonts.Select(font => font.File)).ToList();
        copied.IntersectWith(needed);
        foreach (var key in needed.Except(copied))
        {
            if (!(await files.ReadAsync(key, stopping)).Ok)
                return;
            copied.Add(key);
        }
    }

    private async Task SwitchAsync(CancellationToken cancellation)
    {
        await gate.WaitAsync(cancellation);
        try
        {
            if (IsCurrent)
            {
                loadProblem = null;
                return;
            }
            var theme = await LoadAsync(site.Value.Theme, cancellation);
            if (theme.Ok)
                loaded = theme.Value with { Health = new(time, logger) };
            // Pages stop waiting after a problem, so some may be cached with the theme before.
            hasStalePages |= theme.Ok && loadProblem is not null;
            loadProblem = theme.Problem?.Detail;
        }
        finally
        {
            gate.Release();
        }
    }
}
