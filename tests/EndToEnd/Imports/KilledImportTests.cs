using System.Net.Http.Json;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Imports;

/// <summary>An import whose process is killed half-way.</summary>
public abstract class KilledImportTests(TestSite site)
{
    /// <summary>Kills the process that imports, and starts it again.</summary>
    protected abstract Task CrashAsync();

    [Fact]
    public async Task A_killed_import_goes_on_and_a_repeated_one_leaves_edits_and_kills_alone()
    {
        const int Count = 1_200;
        // The posts have no pictures, so nothing asks the old site.
        var export = new TestExport("http://127.0.0.1:1");
        var id = await site.UploadExportAsync(Write("Report"));
        var before = await site.WaitForImportAsync(id, job => job.Counts.Added > 0);
        await CrashAsync();
        Assert.Equal("running", before.State);

        var first = await site.ExpectValueAsync("the first posts", async () =>
            await site.ListArticlesAsync(export, "published") is var found
            && Enumerable.Range(1, 4).All(number => found.ContainsKey($"P{number}"))
                ? found
                : null
        );
        await EditAsync(first["P1"], "Edited " + export.Run);
        (await site.Operator.DeleteAsync($"/api/articles/{first["P2"]}")).EnsureSuccessStatusCode();
        (
            await site.Operator.PatchAsJsonAsync($"/api/articles/{first["P3"]}", new { status = "withdrawn" })
        ).EnsureSuccessStatusCode();
        Assert.Equal(Count, (await site.WaitForImportAsync(id)).Counts.Added);

        var same = (await site.WaitForImportAsync(await site.UploadExportAsync(Write("Report")))).Counts;
        Assert.Equal((0, 0, Count), (same.Added, same.Updated, same.Skipped));
        var newer = (await site.WaitForImportAsync(await site.UploadExportAsync(Write("Newer")))).Counts;
        Assert.Equal((0, 1), (newer.Added, newer.Updated));
        var articles = await site.ListArticlesAsync(export, "published");
        Assert.Equal(Count - 2, articles.Count);
        Assert.Contains("Report 1.", await site.GetArticlePageAsync(articles["Edited"]));
        await site.ExpectAsync("the newer text", async () =>
            (await site.GetArticlePageAsync(first["P4"]))!.Contains("Newer 4.")
        );

        string Write(string word) =>
            export.WordPress(
                Enumerable
                    .Range(1, Count)
                    .Select(n => export.Post(n, $"P{n}", $"<p>{(n <= 4 ? word : "Report")} {n}.</p>"))
            );
    }

    private async Task EditAsync(string id, string headline) =>
        (await site.Operator.PatchAsJsonAsync($"/api/articles/{id}", new { headline })).EnsureSuccessStatusCode();
}
