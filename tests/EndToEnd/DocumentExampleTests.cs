using System.Diagnostics;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>The shell examples of the README and the API's guides work as they are printed, from top to bottom.</summary>
[Trait("level", "all")]
public sealed partial class DocumentExampleTests(OneProcessSite site) : IClassFixture<OneProcessSite>
{
    private const string AgencyMessage = """
        <nitf><head><docdata><doc-id id-string="example-1"/></docdata></head><body>
        <body.head><hedline><hl1>Harbour reopens</hl1></hedline></body.head>
        <body.content><p>The harbour of Lowmere reopens on Monday, the council said.</p></body.content></body></nitf>
        """;

    private const string Feed = """
        <rss version="2.0"><channel><title>The Gazette</title><link>https://gazette.example/</link>
        <item><guid>1</guid><title>Harbour reopens</title><description>It reopens on Monday.</description></item>
        </channel></rss>
        """;

    public static TheoryData<string> Documents =>
        [
            .. Directory
                .EnumerateFiles(Path.Combine(TestEnvironment.Root, "docs/api"))
                .Select(path => Path.GetRelativePath(TestEnvironment.Root, path))
                .Append("README.md")
                .Where(document => ReadExamples(document).Length > 0)
                .Order(),
        ];

    [Theory]
    [MemberData(nameof(Documents))]
    public async Task Every_example_of_a_document_succeeds(string document)
    {
        InstalledProgram.Require("curl");
        InstalledProgram.Require("jq");
        // Stands in for the examples' feed and webhook.
        await using var partner = await LocalWebServer.StartAsync(context =>
        {
            context.Response.ContentType = "application/rss+xml";
            return context.Response.WriteAsync(Feed);
        });
        var script = ExampleHost().Replace(ReadExamples(document), $"http://127.0.0.1:{partner.Port}");
        var folder = await CreateFolderAsync();

        using var shell = Process.Start(
            new ProcessStartInfo("bash", ["-c", "set -euxo pipefail\n" + script])
            {
                WorkingDirectory = folder,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
                Environment = { ["KEY"] = site.Key, ["CURL_HOME"] = folder },
            }
        )!;
        var output = shell.StandardOutput.ReadToEndAsync();
        var trace = shell.StandardError.ReadToEndAsync();
        await shell.WaitForExitAsync().WaitAsync(TestSite.DefaultTimeout);

        Assert.True(shell.ExitCode == 0, $"An example of {document} failed:\n{await trace}\n{await output}");
        Assert.Contains("+ curl ", await trace);
    }

    private static string ReadExamples(string document)
    {
        var blocks = ShellBlock().Matches(File.ReadAllText(Path.Combine(TestEnvironment.Root, document)));
        return string.Join('\n', blocks.Select(block => block.Groups[1].Value));
    }

    private async Task<string> CreateFolderAsync()
    {
        var folder = TestEnvironment.CreateFolder("document-examples");
        var files = new Dictionary<string, string>
        {
            // The examples name the default URL. This sends them to the site under test.
            [".curlrc"] = $"""
                connect-to = "localhost:8080:{site.Address.Host}:{site.Address.Port}"
                header = "Host: {site.Address.Authority}"
                fail-with-body
                show-error
                """,
            ["deploy/AllInOne/data/api-key"] = site.Key,
            ["message.xml"] = AgencyMessage,
            ["agenda.pdf"] = "%PDF-1.4\n%%EOF",
        };
        foreach (var (name, content) in files)
        {
            var path = Path.Combine(folder, name);
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            await File.WriteAllTextAsync(path, content);
        }
        File.Copy(Path.Combine(TestEnvironment.Root, "docs/images/home.png"), Path.Combine(folder, "photo.png"), true);
        return folder;
    }

    [GeneratedRegex(@"^```sh\n(.*?)^```", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex ShellBlock();

    [GeneratedRegex(@"https://\w+\.example")]
    private static partial Regex ExampleHost();
}
