using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Branding;

/// <summary>Warns at the start about a logo or icon that a machine without fonts cannot draw.</summary>
internal sealed partial class LogoCheck(IOptions<SiteOptions> site, ILogger<LogoCheck> logger) : BackgroundService
{
    /// <inheritdoc />
    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var publication = PublicationProfile.For(site.Value);
        if (site.Value.Logo is { Length: > 0 } && publication.Logo is { } logo && Logo.HasText(logo.File))
            Log.HasText(logger, site.Value.Logo);
        if (site.Value.Icon is { Length: > 0 } && Logo.HasText(publication.Icon))
            Log.HasText(logger, site.Value.Icon);
        return Task.CompletedTask;
    }

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "{Path} has text elements, which need fonts that the server or a reader may lack; "
                + "convert the text to outlines"
        )]
        public static partial void HasText(ILogger logger, string? path);
    }
}
