using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>The shell examples of the documents work as they are printed.</summary>
[Trait("level", "all")]
public sealed partial class DocumentExampleTests(OneProcessSite site) : IClassFixture<OneProcessSite>
{
    // Runs in front of the examples. Sends requests to the site under test, puts the last id in the place of ID and the
    // address of a feed in the place of gazette.example, and stops at the first response that is an error. Exit code 28
    // is the end of an example with --max-time.
    private const string Prelude = """
        set -euo pipefail
        curl() {
          local arguments=() argument status
          for argument; do
            argument=${argument//https:\/\/gazette.example/gazette.example}
            argument=${argument//gazette.example/$GAZETTE}
            argument=${argument//localhost:8080/127.0.0.1:$PORT}
            arguments+=("${argument//\/ID//$(cat last-id 2>/dev/null || true)}")
          done
          status=$(command curl -sS -o answer -w '%{http_code}' "${arguments[@]}") || [ $? = 28 ]
          echo "$status ${arguments[*]:0:3}"
          if [ "$status" -ge 400 ]; then cat answer; exit 1; fi
          if grep -qE '"id": ?"' answer; then grep -oE '"id": ?"[^"]+' answer | head -1 | sed 's/.*"//' >last-id; fi
        }

        """;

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

    [Theory]
    [InlineData("README.md", 3)]
    [InlineData("docs/api/examples.md", 10)]
    [InlineData("docs/api/media.md", 5)]
    [InlineData("docs/api/drafts.md", 3)]
    [InlineData("docs/api/comments.md", 2)]
    [InlineData("docs/api/read-counts.md", 1)]
    [InlineData("docs/api/site-settings.md", 2)]
    [InlineData("docs/api/redirects-and-pages.md", 11)]
    [InlineData("docs/api/sources.md", 4)]
    public async Task Every_curl_example_of_a_document_succeeds(string document, int minimum)
    {
        InstalledProgram.Require("curl");
        await using var gazette = await LocalWebServer.StartAsync(context =>
        {
            context.Response.ContentType = "application/rss+xml";
            return context.Response.WriteAsync(Feed);
        });
        var folder = TestEnvironment.CreateFolder("document-examples");
        await WriteFileAsync(folder, "deploy/AllInOne/data/api-key", site.Key + "\n");
        await WriteFileAsync(folder, "message.xml", AgencyMessage);
        await WriteFileAsync(
            folder,
            "saved-page.txt",
            "Ferry runs again\nBy Mara Velde\nMay 4, 2026\n\n"
                + string.Join(
                    "\n\n",
                    Enumerable
                        .Range(1, 8)
                        .Select(day => $"On day {day} the ferry between the two banks of the Selm ran {day * 3} times.")
                )
        );
        await WriteFileAsync(
            folder,
            "feeds.opml",
            "<opml version=\"2.0\"><body><outline text=\"Bell\" xmlUrl=\"https://bell.example/feed\"/></body></opml>"
        );
        // For documents whose examples need an existing article.
        await WriteFileAsync(
            folder,
            "last-id",
            await site.PostArticleAsync(
                new
                {
                    guid = "documents",
                    headline = "Documents",
                    language = "en",
                    body = "<p>Words.</p>",
                }
            )
        );
        Directory.CreateDirectory(Path.Combine(folder, "docs/images"));
        File.Copy(
            Path.Combine(TestEnvironment.Root, "docs/images/home.png"),
            Path.Combine(folder, "docs/images/home.png")
        );

        var examples = ShellBlock()
            .Matches(await File.ReadAllTextAsync(Path.Combine(TestEnvironment.Root, document)))
            .Select(block => block.Groups[1].Value)
            // The command line has tests of its own.
            .Where(block => !block.StartsWith("./broadsheet", StringComparison.Ordinal));
        var script = Prelude + string.Join('\n', examples);
        using var shell = Process.Start(
            new ProcessStartInfo("bash", ["-c", script])
            {
                WorkingDirectory = folder,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
                Environment =
                {
                    ["PORT"] = site.Address.Port.ToString(CultureInfo.InvariantCulture),
                    ["KEY"] = site.Key,
                    ["GAZETTE"] = string.Create(CultureInfo.InvariantCulture, $"http://127.0.0.1:{gazette.Port}"),
                },
            }
        )!;
        var errors = shell.StandardError.ReadToEndAsync();
        var output = await shell.StandardOutput.ReadToEndAsync().WaitAsync(TestSite.DefaultTimeout);
        await shell.WaitForExitAsync();
        Assert.True(shell.ExitCode == 0, $"An example of {document} failed:\n{output}\n{await errors}");
        Assert.True(output.Split('\n').Length > minimum, $"Only these examples of {document} ran:\n{output}");
    }

    private static async Task WriteFileAsync(string folder, string name, string content)
    {
        var path = Path.Combine(folder, name);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        await File.WriteAllTextAsync(path, content);
    }

    [GeneratedRegex(@"^```sh\n(.*?)^```", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex ShellBlock();
}
