namespace Broadsheet.Hosting.Settings;

/// <summary>
/// The settings that are in no section. No class of options declares them, so only this list tells them from unknown
/// options. <see cref="SettingsCheck"/> checks the names within sections.
/// </summary>
internal static class TopLevelSettings
{
    private static readonly string[] Own = ["Data", "DataShared", "Publication", "Secrets", "urls", "http_ports"];

    // The generic host and ASP.NET Core read these.
    private static readonly string[] Framework =
    [
        "AllowedHosts",
        "applicationName",
        "captureStartupErrors",
        "contentRoot",
        "detailedErrors",
        "environment",
        "ForwardedHeaders_Enabled",
        "hostingStartupAssemblies",
        "hostingStartupExcludeAssemblies",
        "https_port",
        "https_ports",
        "preferHostingUrls",
        "preventHostingStartup",
        "server.urls",
        "servicesStartConcurrently",
        "servicesStopConcurrently",
        "shutdownTimeoutSeconds",
        "startupAssembly",
        "startupTimeoutSeconds",
        "staticWebAssets",
        "suppressStatusMessages",
        "webroot",
        "DOTNET_RUNNING_IN_CONTAINER",
    ];

    public static IEnumerable<string> All => Own.Concat(Framework);

    public static bool Contains(string name) =>
        All.Contains(name, StringComparer.OrdinalIgnoreCase)
        || name.StartsWith("OTEL_", StringComparison.OrdinalIgnoreCase);
}
