using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Imports;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Paywalls;

/// <summary>Imports from a WordPress site whose paywall leaves no trace in its export.</summary>
public sealed class UnmarkedPaidPostTests(MemberSite site) : MemberTestBase(site)
{
    private const string Form = "/newsroom/held-posts";

    private readonly TestExport export = new("https://old.invalid");

    [Fact]
    public async Task They_stay_private_through_a_repeated_import_until_an_editor_names_their_readers()
    {
        var file = export.WordPress(
            export.Post(1, "Dossier", "<p>Closed words.</p>"),
            export.Post(2, "Weather", "<p>Open words.</p>"),
            export.Post(3, "Diary", "<p>Private words.</p>", status: "private")
        );
        await Site.WaitForImportAsync(await Site.UploadExportAsync(file, "?paidPosts=true"));
        await Site.WaitForImportAsync(await Site.UploadExportAsync(file));
        Assert.Equal(0, await CountAsync("published"));
        using var editor = await NewsroomClient.CreateAsync(Site);
        using var unstated = await editor.PostFormAsync(Form, ("all", "true"));
        // The list that the editor saw had another filter than the one that is typed now.
        using var unseen = await editor.PostFormAsync(
            Form,
            ("shownWords", ""),
            ("words", "Dossier"),
            ("readers", "*"),
            ("all", "true")
        );
        Assert.Equal(3, await CountAsync("review"));

        using var paid = await editor.PostFormAsync(Form, ("words", "Dossier"), ("readers", "paid"), ("all", "true"));
        using var rest = await editor.PostFormAsync(Form, ("readers", "*"), ("all", "true"));

        var page = await Site.GetTextAsync(await Site.WaitForTargetAsync(export.GetPermalink(1)));
        Assert.DoesNotContain("Closed words.", page);
        Assert.Contains("Open words.", await Site.GetTextAsync(await Site.WaitForTargetAsync(export.GetPermalink(2))));
        Assert.Equal(1, await CountAsync("review"));
    }

    [Fact]
    public async Task The_command_holds_them_and_an_import_that_denies_paid_posts_publishes_them()
    {
        var path = Path.Combine(TestEnvironment.CreateFolder("paid"), "export.xml");
        await File.WriteAllTextAsync(path, export.WordPress(export.Post(1, "Dossier")));

        Assert.Contains(Form, (await CommandLine.RunAsync(Site, "import", path, "--paid-posts", "true")).Output);
        Assert.Equal(0, await CountAsync("published"));

        await CommandLine.RunAsync(Site, "import", path, "--paid-posts", "false");
        Assert.Equal(1, await CountAsync("published"));
    }

    [Fact]
    public async Task The_newsroom_takes_no_export_without_an_answer()
    {
        using var administrator = await NewsroomClient.CreateAsync(Site, "administrator");
        using var form = new MultipartFormDataContent
        {
            { new StringContent(export.WordPress(export.Post(1, "Dossier"))), "file", "export.xml" },
        };

        using var response = await administrator.Http.PostAsync("/newsroom/imports", form);

        Assert.Equal(400, (int)response.StatusCode);
        Assert.Contains("Say whether the old site had paid posts", await response.Content.ReadAsStringAsync());
    }

    private async Task<int> CountAsync(string state)
    {
        await Site.SettleAsync();
        var listed = await new TestStory(Site).SendAsync($"GET /api/articles?state={state}&text={export.Run}");
        return JsonNode.Parse(listed.Text)!["articles"]!.AsArray().Count;
    }
}
