using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Themes;

/// <summary>The newsroom's pages on which editors choose stories.</summary>
public sealed class BlockEditingTests(OneProcessSite site) : IClassFixture<OneProcessSite>
{
    private readonly TestFront front = new(site);

    [Fact]
    public async Task The_second_editor_of_a_block_sees_the_first_ones_change_and_can_replace_it()
    {
        using var editor = await NewsroomClient.CreateAsync(site);
        await front.PublishAsync(3);
        var url = $"/newsroom/fronts/{front.Id}/blocks";
        await front.SendAsync("PUT /draft", """{"blocks":[{"source":"latest"}]}""");
        var link = (await ParseAsync(await editor.GetPageAsync($"/newsroom/fronts/{front.Id}"))).QuerySelector(
            ".fronts-blocks a"
        );
        var form = await ParseAsync(await editor.GetPageAsync(link!.GetAttribute("href")!));
        await front.SendAsync("PUT /draft", """{"blocks":[{"source":"latest","title":"Theirs"}]}""");

        form = await SaveAsync();
        Assert.Contains("Theirs", form.QuerySelector(".fronts-theirs")!.TextContent);
        await SaveAsync();

        await front.SendAsync("GET");
        Assert.Equal(("Mine", null), (front.State["blocks.0.title"], front.State["blocks.1"]));

        static Task<IHtmlDocument> ParseAsync(string html) => new HtmlParser().ParseDocumentAsync(html);

        async Task<IHtmlDocument> SaveAsync()
        {
            var hidden = form.QuerySelectorAll("main [type=hidden]")
                .Select(input => (input.GetAttribute("name")!, input.GetAttribute("value") ?? ""));
            using var response = await editor.PostFormAsync(url, [.. hidden, ("title", "Mine"), ("save", "")]);
            return await ParseAsync(await response.Content.ReadAsStringAsync());
        }
    }

    [Fact]
    public async Task The_desk_marks_breaking_and_members_stories_and_adds_a_topic_to_several()
    {
        using var editor = await NewsroomClient.CreateAsync(site);
        await ApiCall.SendAsync(site, "PATCH /api/site/settings", new { accounts = true });
        string[] ids =
        [
            await front.PostAsync(new { urgency = 1, topics = new[] { front.Section } }),
            await front.PostAsync(new { restrictedTo = "members" }),
        ];
        await Task.WhenAll(ids.Select(site.WaitForPathAsync));
        var url = "/newsroom?view=published&section=" + front.Section;
        var desk = await new HtmlParser().ParseDocumentAsync(await editor.GetPageAsync(url));
        Assert.Equal(
            ["Breaking news", "For members"],
            desk.QuerySelectorAll(".desk-mark").Select(mark => mark.TextContent).Order()
        );

        var items = desk.QuerySelectorAll("[name=item]").Select(box => ("item", box.GetAttribute("value")!));
        await editor.SendFormAsync(url, [.. items, ("action", "topic"), ("topic", "Election"), ("confirm", "yes")]);

        Assert.Equal("Election", (await ApiCall.SendAsync(site, "GET /api/articles/" + ids[0]))["article.topics.1"]);
        Assert.Equal("Election", (await ApiCall.SendAsync(site, "GET /api/articles/" + ids[1]))["article.topics.0"]);
    }
}
