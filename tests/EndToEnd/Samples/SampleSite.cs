using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Samples;

/// <summary>Reads a site that has loaded the samples, and looks for what is left of them.</summary>
public static partial class SampleSite
{
    /// <summary>Number of sample articles.</summary>
    public static int Count => Directory.GetFiles(Folder, "*.json").Length;

    /// <summary>Folder of the samples in the repository.</summary>
    public static string Folder => Path.Combine(TestEnvironment.Root, "deploy/samples");

    /// <summary>Waits until all samples are stored and shown, and returns them.</summary>
    public static async Task<List<JsonNode>> WaitForSamplesAsync(this TestSite site)
    {
        var lines = await site.ExpectValueAsync(
            "all samples and the posts of their live blog",
            async () =>
            {
                var export = (await site.Operator.GetStringAsync("/api/export"))
                    .Split('\n', StringSplitOptions.RemoveEmptyEntries)
                    .Select(line => JsonNode.Parse(line)!)
                    .ToList();
                var expected = Directory
                    .GetFiles(Folder, "*.json")
                    .Sum(file => JsonNode.Parse(File.ReadAllText(file))!["posts"]?.AsArray().Count ?? 0);
                return
                    export.Sum(line => line["posts"]?.AsArray().Count ?? 0) == expected
                    && export.Count(line => line["posts"] is null) == Count
                    ? export
                    : null;
            },
            TimeSpan.FromMinutes(3)
        );
        var samples = lines.Where(line => line["posts"] is null).Select(line => line["article"]!).ToList();
        foreach (var sample in samples)
            await site.WaitForPathAsync((string)sample["id"]!);
        return samples;
    }

    /// <summary>The sample from a file.</summary>
    public static JsonNode Find(this List<JsonNode> samples, string name)
    {
        var headline = (string)JsonNode.Parse(File.ReadAllText(Path.Combine(Folder, name + ".json")))!["headline"]!;
        return samples.Single(sample => (string)sample["headline"]! == headline);
    }

    /// <summary>Sends a request that must succeed, and returns its JSON.</summary>
    public static async Task<JsonNode> SendAsync(
        this TestSite site,
        HttpMethod method,
        string path,
        object? body = null
    )
    {
        using var request = new HttpRequestMessage(method, path)
        {
            Content = body is null ? null : JsonContent.Create(body),
        };
        using var response = await site.Operator.SendAsync(request);
        var text = await response.Content.ReadAsStringAsync();
        Assert.True(response.IsSuccessStatusCode, $"{method} {path}: {response.StatusCode} {text}");
        return JsonNode.Parse(text.Length > 0 ? text : "{}")!;
    }

    /// <summary>The status of a URL for a client with the key.</summary>
    public static async Task<HttpStatusCode> GetStatusAsync(this TestSite site, string path)
    {
        using var response = await (
            path.StartsWith("/api/", StringComparison.Ordinal) ? site.Operator : site.Reader
        ).GetAsync(path);
        return response.StatusCode;
    }

    /// <summary>The status of a page, and the words that a reader sees on it.</summary>
    public static async Task<string> ReadWordsAsync(this TestSite site, string path) =>
        $"{path} {await site.GetStatusAsync(path)} "
        + Markup()
            .Replace(await site.GetTextAsync(path), " ")
            .Replace($":{site.Address.Port}", "", StringComparison.Ordinal);

    /// <summary>Runs a command that must succeed, and returns its output.</summary>
    public static async Task<string> RunAsync(this TestSite site, params string[] arguments)
    {
        var (exitCode, output) = await CommandLine.RunAsync(site, arguments);
        Assert.True(exitCode == 0, output);
        return output;
    }

    /// <summary>The records of a backup, by the name of their part.</summary>
    public static async Task<Dictionary<string, string>> ReadBackupAsync(this TestSite site)
    {
        var parts = new Dictionary<string, string>();
        foreach (var part in (await site.SendAsync(HttpMethod.Get, "/api/backup"))["parts"]!.AsArray())
            parts[(string)part!] = await site.Operator.GetStringAsync($"/api/backup/{part}");
        return parts;
    }

    [GeneratedRegex(@"(?:<(script|style)\b.*?</\1>|<[^>]*>|\s)+", RegexOptions.Singleline)]
    private static partial Regex Markup();
}
