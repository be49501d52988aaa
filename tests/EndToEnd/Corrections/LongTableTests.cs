using Broadsheet.Tests.EndToEnd.Desk;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Corrections;

/// <summary>A table that exceeds the limit on tags only with the end tags that cleaning adds.</summary>
public sealed class LongTableTests(OneProcessSite site)
{
    private readonly TestStory story = new(site);

    [Theory]
    [InlineData("PATCH")]
    [InlineData("PUT")]
    [InlineData("POST /api/articles")]
    public async Task It_can_be_unpublished(string line)
    {
        var body = await PublishAsync();
        object withdrawal =
            line == "PATCH" ? new { status = "Withdrawn" } : story.Create(new { status = "Withdrawn", body });

        Assert.InRange((await story.SendAsync(line, withdrawal)).Status, 200, 202);

        await story.WaitForPageAsync(null);
    }

    [Fact]
    public async Task Its_other_fields_can_be_changed_and_its_body_is_still_limited_as_input()
    {
        var body = await PublishAsync();

        var patched = await story.SendAsync("PATCH", """{"headline":"Final results","language":null}""");

        Assert.Equal(body, patched["article.body"]);
        await story.WaitForPageAsync("Final results");
        Assert.Equal(400, (await story.SendAsync("PATCH", new { body = body + "<p>More.</p>" })).Status);
    }

    [Fact]
    public async Task Its_headline_can_be_changed_in_a_draft()
    {
        await PublishAsync();
        var draft = await TestDraft.CreateAsync(site, new { articleId = story.Id });

        await draft.EditAsync("headline", "Recount ordered");
        await draft.PublishAsync();

        await story.WaitForPageAsync("Recount ordered");
    }

    // Returns the stored body.
    private async Task<string> PublishAsync()
    {
        var rows = Enumerable.Range(1, 1100).Select(row => $"<tr><td>Ward {row}" + Repeat($"<td>{row}", 8));
        await story.PostAsync(new { body = $"{story.Body}<table data-chart=\"bars\">{string.Concat(rows)}</table>" });
        await story.WaitForPageAsync("Ward 1100");
        return (await story.ReadAsync())["article.body"]!;

        static string Repeat(string cell, int count) => string.Concat(Enumerable.Repeat(cell, count));
    }
}
