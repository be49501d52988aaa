using System.Text.RegularExpressions;
using Xunit;

namespace Broadsheet.Tests.Unit.Rules;

/// <summary>
/// Every request to the internet goes through <c>Fetcher</c>, which refuses private networks. Nothing else in Ingestion
/// and its libraries opens a connection.
/// </summary>
public sealed partial class OutboundConnectionTests
{
    // These files connect to other services of the site itself.
    private static readonly string[] ExemptFiles =
    [
        "IntakeRegistration.cs",
        "KilledArticleFinder.cs",
        "MediaClient.cs",
        "StorageClient.cs",
        "SiteStatusReader.cs",
        "BackupApi.cs",
        "FeedClient.cs",
        "CatalogBackfill.cs",
        "FrontReporter.cs",
        "FrontSlotChecker.cs",
        "FrontsApi.cs",
        "ListImporter.cs",
        "RecordingUploader.cs",
        "RenderingProbe.cs",
        "SettingsApi.cs",
        "TermCatalog.cs",
    ];

    private static readonly string[] Projects =
    [
        "services/Ingestion",
        "services/Shared/Formats",
        "services/Shared/Text",
    ];

    [Fact]
    public void Only_the_fetcher_creates_HTTP_clients_and_sockets() =>
        Assert.Equal(
            ["FetcherRegistration.cs", "SsrfGuardedConnector.cs"],
            ReadSourceFiles()
                .Where(file => !ExemptFiles.Any(file.Name.StartsWith) && ClientCreationPattern().IsMatch(file.Text))
                .Select(file => file.Name)
                .Order()
        );

    [Fact]
    public void Every_outbound_HTTP_client_is_the_guarded_one()
    {
        var taken = ReadSourceFiles()
            .Where(file => !ExemptFiles.Any(file.Name.StartsWith))
            .SelectMany(file => ClientNamePattern().Matches(file.Text).Select(match => match.Groups["name"].Value))
            .Distinct()
            .ToList();
        Assert.Equal(["nameof(Fetcher)"], taken);
    }

    [Fact]
    public void The_guarded_client_disables_automatic_redirects_proxies_and_cookies()
    {
        var text = ReadSourceFiles().Single(file => file.Name == "FetcherRegistration.cs").Text;
        Assert.Contains("AllowAutoRedirect = false", text);
        Assert.Contains("UseProxy = false", text);
        Assert.Contains("UseCookies = false", text);
        Assert.Contains("connector.ConnectAsync(", text);
    }

    private static IEnumerable<(string Name, string Text)> ReadSourceFiles()
    {
        var folder = new DirectoryInfo(AppContext.BaseDirectory);
        while (folder is not null && !File.Exists(Path.Combine(folder.FullName, "Broadsheet.slnx")))
            folder = folder.Parent;
        foreach (var project in Projects)
        foreach (
            var path in Directory.EnumerateFiles(
                Path.Combine(folder!.FullName, project),
                "*.cs",
                SearchOption.AllDirectories
            )
        )
            if (!path.Contains("/obj/", StringComparison.Ordinal) && !path.Contains("/bin/", StringComparison.Ordinal))
                yield return (Path.GetFileName(path), File.ReadAllText(path));
    }

    [GeneratedRegex(
        @"\bnew\s+(?:HttpClient|SocketsHttpHandler|HttpClientHandler|HttpMessageInvoker|TcpClient|UdpClient|Socket|"
            + @"WebClient|ClientWebSocket)\b|\b(?:WebRequest|Dns|WebClient)\.\w+|\bAddHttpClient\b"
    )]
    private static partial Regex ClientCreationPattern();

    [GeneratedRegex(@"\.CreateClient\((?<name>[^)]*\)?)\)")]
    private static partial Regex ClientNamePattern();
}
