using System.Text;
using Broadsheet.Rendering.Themes;
using Broadsheet.Site;
using Broadsheet.Site.Settings;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Pages;

/// <summary>
/// Renders a page with settings that are not saved. It creates the classes that write pages anew with these settings
/// and shares all other services, so the site's own pages pay nothing for it and can never see them.
/// </summary>
internal sealed class SettingsPreviewer(IServiceProvider services, SiteOptions site) : IServiceProvider
{
    private const int MaxRedirects = 2;

    private readonly Dictionary<Type, object> created = new()
    {
        [typeof(IOptions<SiteOptions>)] = Options.Create(site),
    };

    /// <summary>The page at <paramref name="path"/>, which may have a query.</summary>
    public static async Task<IResult> RenderAsync(StoredSettings settings, string path, HttpContext context)
    {
        var live = context.RequestServices;
        var previewer = new SettingsPreviewer(
            live,
            live.GetRequiredService<IOptions<SiteOptions>>()
                .Value.CopyWith(settings, live.GetRequiredService<FixedSettings>())
        );
        var themeId = previewer.GetRequiredService<IOptions<SiteOptions>>().Value.Theme;
        var theme = await live.GetRequiredService<ThemeCatalog>().LoadAsync(themeId, context.RequestAborted);
        if (!theme.Ok)
            return ToPreview(PageResponse.FromThemeErrors([theme.Problem.Detail]));
        previewer.GetRequiredService<PageContextBuilder>().PreviewTheme = theme.Value;
        var page = await previewer.FindPageAsync(path, context.RequestAborted);
        for (var count = 0; count < MaxRedirects && page.Location is ['/', ..] target; count++)
            page = await previewer.FindPageAsync(target, context.RequestAborted);
        if (page.Location is not null)
            page = await previewer.GetRequiredService<MessagePages>().NotFoundAsync(context.RequestAborted);
        return ToPreview(page);

        static IResult ToPreview(PageResponse page) =>
            TypedResults.Ok(
                new SettingsPreview(
                    StandInArticles.EmbedPictures(Encoding.UTF8.GetString(page.Content)),
                    page.Styles,
                    page.Scripts,
                    page.Frames
                )
            );
    }

    /// <inheritdoc />
    public object? GetService(Type serviceType) =>
        created.TryGetValue(serviceType, out var known) ? known
        : WritesPages(serviceType) ? created[serviceType] = ActivatorUtilities.CreateInstance(this, serviceType)
        : services.GetService(serviceType);

    private static bool WritesPages(Type type) =>
        type == typeof(PageContextBuilder)
        || (
            type.Assembly == typeof(PageContextBuilder).Assembly
            && type.GetConstructors()
                .SelectMany(constructor => constructor.GetParameters())
                .Any(parameter => parameter.ParameterType == typeof(PageContextBuilder))
        );

    private async Task<PageResponse> FindPageAsync(string target, CancellationToken cancellation)
    {
        var parts = target.Split('#')[0].Split('?', 2);
        var path = PathString.FromUriComponent(parts[0]);
        var query = new QueryCollection(QueryHelpers.ParseQuery(parts.ElementAtOrDefault(1)));
        if (PageRoutes.FindSearchEdition(site, path.Value) is { } edition)
            return await this.GetRequiredService<SearchPages>().GetResultsAsync(edition, query, cancellation);
        return await this.GetRequiredService<StandInPages>().FindAsync(path.Value ?? "", cancellation)
            ?? await this.GetRequiredService<SitePages>().GetByAddressAsync(path, query, cancellation);
    }
}
