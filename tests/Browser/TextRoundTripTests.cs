using System.Net.Http.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.Browser;

/// <summary>Stored articles go through the editor without a change that nobody typed.</summary>
public sealed partial class TextRoundTripTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    private const int CorpusArticles = 200;
    private const string Word = "Qzx";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>The response of <c>GET /api/articles/{id}</c>.</summary>
    public static async Task<JsonNode> ReadAsync(TestSite site, string id) =>
        (await site.Operator.GetFromJsonAsync<JsonNode>($"/api/articles/{id}", Cancellation))!;

    [Fact]
    public async Task A_sample_article_gets_no_version_untouched_and_only_the_typed_word_when_edited()
    {
        var ids = new List<string>();
        foreach (var file in Directory.GetFiles(Path.Combine(TestEnvironment.Root, "deploy", "samples"), "*.json"))
        {
            var sample = JsonNode.Parse(await File.ReadAllTextAsync(file, Cancellation))!;
            foreach (var picture in sample["pictures"]?.AsArray() ?? [])
                picture!["mediaId"] = await UploadAsync((string)picture["mediaId"]!);
            // These are for the loader of the samples, and no fields of an article.
            sample.AsObject().Remove("plan");
            sample.AsObject().Remove("posts");
            ids.Add(await browser.Site.PostArticleAsync(sample));
        }

        Assert.NotEmpty(ids);
        await CheckAsync(browser.Site, ids);
    }

    // Half are extracted articles. The others are whole pages with their menus, which have far wilder markup.
    [Fact]
    public async Task An_article_of_the_corpora_gets_no_version_untouched_and_only_the_typed_word_when_edited()
    {
        var folder = Path.Combine(Environment.GetEnvironmentVariable("BROADSHEET_CORPORA") ?? "", "html");
        Assert.SkipUnless(Directory.Exists(folder), "BROADSHEET_CORPORA names no folder with saved pages.");
        var files = Directory
            .GetFiles(Path.Combine(folder, "readability"), "expected.html", SearchOption.AllDirectories)
            .Order(StringComparer.Ordinal)
            .Take(CorpusArticles / 2)
            .Concat(
                Directory.GetFiles(Path.Combine(folder, "trafilatura-eval", "pages")).Order(StringComparer.Ordinal)
            );
        // This site fetches no pictures, because their hosts are real.
        await using var site = new OneProcessSite { Settings = { ["Ingestion__Pictures__MostPerArticle"] = "0" } };
        await site.InitializeAsync();
        var ids = new List<string>();
        foreach (var file in files.TakeWhile(_ => ids.Count < CorpusArticles))
        {
            var article = new
            {
                headline = $"Page {ids.Count}",
                // As in a feed, every picture has an alt attribute. The checklist would ask for it.
                body = ImageWithoutAlt().Replace(await File.ReadAllTextAsync(file, Cancellation), "<img alt=\"\" "),
                source = new { address = $"{site.Address}original/{ids.Count}" },
            };
            // Some saved pages are empty without their scripts.
            if (await CleanAsync(site, article) is { } body && TwoLetters().IsMatch(body))
                ids.Add(await site.PostArticleAsync(article));
        }

        Assert.Equal(CorpusArticles, ids.Count);
        await CheckAsync(site, ids);
    }

    private async Task CheckAsync(TestSite site, List<string> ids)
    {
        using var person = await NewsroomClient.CreateAsync(site);
        await using var editor = new TextEditorPage(site, await NewsroomPage.OpenAsync(browser, person));
        var unstable = 0;
        foreach (var id in ids)
        {
            var before = await ReadAsync(site, id);
            await editor.Page.GotoAsync($"/newsroom/articles/{id}/edit");
            // The editor opens its journal first, and binds its buttons only together with the text.
            await editor.Page.Locator(".text-body").WaitForAsync();
            // The dialog sends the editor's text to the server, even if nothing was typed.
            await OpenAndCloseDialogAsync(editor);
            Assert.Equal("unchanged", (string?)(await editor.PublishAsync())["outcome"]);
            Assert.Equal((int)before["version"]!, (int)(await ReadAsync(site, id))["version"]!);

            var body = (string)before["article"]!["body"]!;
            await editor.MoveAfterAsync(TwoLetters().Match(body).Groups[1].Value[..1]);
            await editor.Page.Keyboard.InsertTextAsync(Word);
            await OpenAndCloseDialogAsync(editor);
            await editor.PublishAsync();
            var after = (await ReadAsync(site, id))["article"]!;
            // The cleaner changes some of its own bodies when it reads them again, whoever sends them.
            var expected = await CleanAsync(site, before["article"]!);
            unstable += expected == body ? 0 : 1;
            Assert.Contains(Word, (string)after["body"]!);
            Assert.Equal(expected, ((string)after["body"]!).Replace(Word, ""));
            foreach (
                var (name, value) in before["article"]!
                    .AsObject()
                    .Where(field => field.Key is not ("body" or "updated"))
            )
                Assert.True(JsonNode.DeepEquals(value, after[name]), $"{name} of {id}: {value} became {after[name]}");
        }
        TestContext.Current.TestOutputHelper!.WriteLine($"{ids.Count} articles; cleaning again changes {unstable}.");
    }

    private static async Task OpenAndCloseDialogAsync(TextEditorPage editor)
    {
        await editor.Page.Locator("#open-publish").DispatchEventAsync("click");
        await editor.Page.Locator("#publish form [data-close]").DispatchEventAsync("click");
    }

    private static async Task<string?> CleanAsync(TestSite site, object article)
    {
        using var response = await site.Operator.PostAsJsonAsync("/api/preview", article, Cancellation);
        return (string?)(await response.Content.ReadFromJsonAsync<JsonNode>(Cancellation))!["article"]?["body"];
    }

    private async Task<string> UploadAsync(string name)
    {
        using var file = new StreamContent(File.OpenRead(TextEditorPage.GetPicturePath(name)));
        using var response = await browser.Site.Operator.PostAsync("/api/media", file, Cancellation);
        return (string)(await response.Content.ReadFromJsonAsync<JsonNode>(Cancellation))!["id"]!;
    }

    [GeneratedRegex(@"<img\s(?![^<>]*(?<![\w-])alt=)", RegexOptions.IgnoreCase)]
    private static partial Regex ImageWithoutAlt();

    [GeneratedRegex(@">(\p{L}{2})")]
    private static partial Regex TwoLetters();
}
