using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Data.Sqlite;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

public sealed class FormerNameRepairTests
{
    [Fact]
    public async Task Articles_that_an_earlier_release_left_in_a_renamed_section_follow_it_and_stay_off_the_site()
    {
        await using var site = new OneProcessSite();
        await site.InitializeAsync();
        TestStory[] stories = [new(site), new(site), new(site)];
        foreach (var story in stories)
            await story.PostAsync(new { section = "Canals" });
        await site.SettleAsync();
        await stories[0].SendAsync("PATCH", new { status = "Withdrawn" });
        await stories[1].SendAsync("POST /kill");
        await site.SettleAsync();
        await SendAsync(site, "PATCH /api/site/sections/canals", new { name = "Waterways" });
        await site.AdvanceAsync(TimeSpan.FromSeconds(1));
        await site.AdvanceAsync(TimeSpan.FromMinutes(3));
        await LeaveBehindAsync(site);
        await site.RestartAsync();
        var version = (await stories[0].ReadAsync())["article.version"];
        Assert.Equal("Canals", (await stories[0].ReadAsync())["article.section.0"]);

        await site.AdvanceAsync(TimeSpan.FromMinutes(1));

        foreach (var (story, state) in stories.Zip(["withdrawn", "killed", "published"]))
        {
            var repaired = await story.ReadAsync();
            Assert.Equal(("Waterways", state), (repaired["article.section.0"], repaired["state"]));
        }
        Assert.Equal(version, (await stories[0].ReadAsync())["article.version"]);
    }

    private static async Task LeaveBehindAsync(OneProcessSite site)
    {
        await using var database = new SqliteConnection($"Data Source={site.Data}/storage.db;Pooling=false");
        await database.OpenAsync();
        await using var command = database.CreateCommand();
        command.CommandText = """
            UPDATE articles SET json = json_set(json, '$.article.section', json_array('Canals'))
            WHERE json_extract(json, '$.article.status') = 'Withdrawn'
            """;
        Assert.Equal(2, await command.ExecuteNonQueryAsync());
    }
}
