using System.Text.RegularExpressions;
using Broadsheet.Formats.Archives;
using Xunit;

namespace Broadsheet.Tests.Unit.Rules;

/// <summary>
/// Every request to the internet goes through <c>Fetcher</c>, which refuses private networks. Nothing else in Ingestion
/// and its libraries opens a connection, except for the typed clients of the site's own services.
/// </summary>
public sealed partial class OutboundConnectionTests
{
    private static readonly string[] Projects =
    [
        "services/Ingestion",
        "services/Publication",
        "services/Social",
        "services/Webhooks",
        "services/Admin",
        "services/Shared/Api",
        "services/Shared/Content",
        "services/Shared/Fetching",
        "services/Shared/Formats",
        "services/Shared/Text",
    ];

    [Fact]
    public void Only_the_fetcher_creates_HTTP_clients_and_sockets() =>
        Assert.Equal(
            ["FetcherRegistration.cs", "SsrfGuardedConnector.cs"],
            ReadSourceFiles()
                .Where(file => ClientCreationPattern().IsMatch(file.Text))
                .Select(file => file.Name)
                .Order()
        );

    [Fact]
    public void Every_outbound_HTTP_client_is_the_guarded_one()
    {
        var taken = ReadSourceFiles()
            .SelectMany(file => ClientNamePattern().Matches(file.Text).Select(match => match.Groups["name"].Value))
            .Distinct()
            .ToList();
        Assert.Equal(["FetcherRegistration.UnpooledClient", "nameof(Fetcher)"], taken.Order());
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
