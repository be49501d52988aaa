using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Imports;

/// <summary>The requests of the tests of imports.</summary>
internal static class ImportRequests
{
    public static async Task<string> UploadExportAsync(this TestSite site, string export, string query = "")
    {
        using var response = await site.Operator.PostAsync("/api/imports" + query, new StringContent(export));
        return await TestSite.ReadAcceptedIdAsync(response);
    }

    /// <summary>Imports an export to its end, and returns the import's id.</summary>
    public static async Task<string> ImportAsync(this TestSite site, string export)
    {
        var id = await site.UploadExportAsync(export);
        await site.WaitForImportAsync(id);
        return id;
    }

    public static Task<ImportState> WaitForImportAsync(this TestSite site, string id, Func<ImportState, bool> isMet) =>
        site.ExpectValueAsync(
            "a state of the import",
            async () =>
                await site.Operator.GetFromJsonAsync<ImportState>($"/api/imports/{id}") is { } job
                && (isMet(job) || job.Ended is not null)
                    ? job
                    : null,
            TimeSpan.FromMinutes(3)
        );

    public static async Task<ImportState> WaitForImportAsync(this TestSite site, string id, string state = "done")
    {
        var job = await site.WaitForImportAsync(id, job => job.State == state);
        Assert.True(job.State == state, $"The import is {job.State}. {job.Error}");
        return job;
    }

    public static async Task<string> ReadReportAsync(this TestSite site, string id) =>
        string.Join(
            '\n',
            (await site.Operator.GetFromJsonAsync<JsonNode>($"/api/imports/{id}/report"))!["notes"]!
                .AsArray()
                .Select(note => $"{note!["kind"]}: “{note["title"]}”: {note["text"]}")
        );

    /// <summary>The ids of the articles of an export in a state, by the first word of their headline.</summary>
    public static async Task<Dictionary<string, string>> ListArticlesAsync(
        this TestSite site,
        TestExport export,
        string state
    )
    {
        var found = new Dictionary<string, string>();
        for (string? after = ""; after is not null; )
        {
            var page = await site.Operator.GetFromJsonAsync<JsonNode>($"/api/articles?state={state}&limit=500{after}");
            foreach (var article in page!["articles"]!.AsArray())
                if (
                    (string)article!["headline"]! is var headline
                    && headline.EndsWith(export.Run, StringComparison.Ordinal)
                )
                    found.Add(headline.Split(' ')[0], (string)article["id"]!);
            after = page["next"] is { } next ? $"&after={next}" : null;
        }
        return found;
    }

    /// <summary>The path at which redirects end with a page or file; null if they end otherwise.</summary>
    public static async Task<string?> FollowAsync(this TestSite site, string path)
    {
        for (var hops = 0; hops < 4; hops++)
        {
            using var response = await site.Reader.GetAsync(path);
            if (response.Headers.Location is not { } next)
                return response.IsSuccessStatusCode ? path : null;
            path = new Uri(site.Address, next).PathAndQuery;
        }
        return null;
    }

    public static Task<string> WaitForTargetAsync(this TestSite site, string path) =>
        site.ExpectValueAsync($"a redirect of {path}", () => site.FollowAsync(path));
}
