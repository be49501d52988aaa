using Broadsheet.Newsroom.Help;
using Xunit;

namespace Broadsheet.Tests.Unit.Newsroom;

public sealed class HelpSearchTests
{
    // Shared, because building the index takes a second.
    private static readonly HelpSearch Search = new();

    [Theory]
    [InlineData("How do I restore a backup?", "/deployment/restore")]
    [InlineData("rolling back", "/upgrading")]
    [InlineData("what remains after erasing an article", "/reference/erasure")]
    [InlineData("schedule an article", "/editors/publishing")]
    [InlineData("Cdn__PurgesPerMinute", "/settings")]
    [InlineData("DiskFull", "/runbooks/machines")]
    [InlineData("--allow-loss", "/reference/commands")]
    [InlineData("--generation", "/deployment/restore")]
    [InlineData("DkimKey", "/deployment/mail")]
    [InlineData("Mail:DkimKey", "/deployment/mail")]
    [InlineData("NewsroomAddress", "/deployment/https")]
    [InlineData("log in", "/administrators/people-and-sign-in")]
    [InlineData("audit log", "/administrators/people-and-sign-in")]
    [InlineData("undo a theme", "/administrators/site-settings")]
    [InlineData("make a backup", "/deployment/backups")]
    [InlineData("pasword reset", "/administrators/people-and-sign-in")]
    [InlineData("Passwort vergessen", "/administrators/people-and-sign-in")]
    [InlineData("ssl", "/deployment/https")]
    [InlineData("favicon", "/administrators/site-settings")]
    [InlineData("rollback", "/upgrading")]
    [InlineData("Docker image", "/deployment/compose")]
    public void A_question_finds_its_page_among_the_first_results(string question, string page) =>
        Assert.Contains(
            "/newsroom/help" + page,
            Search.Find(question).Take(3).Select(hit => hit.Section.Url.Split('#')[0])
        );

    [Fact]
    public void The_excerpt_of_a_table_is_its_row_with_the_words()
    {
        var hit = Search.Find("Audience__GiftsPerMonth").First(hit => hit.Section.PageTitle == "Settings");

        Assert.StartsWith("Audience__GiftsPerMonth · whole number · 10", hit.Excerpt);
    }

    [Theory]
    [InlineData("the of")]
    [InlineData("*?\"(")]
    [InlineData("پشتیبان")]
    public void Words_that_say_nothing_or_are_not_in_the_manual_find_nothing(string words) =>
        Assert.Empty(Search.Find(words));

    [Fact]
    public void Of_a_pasted_log_the_beginning_is_searched() =>
        Assert.NotEmpty(Search.Find("backup " + string.Join(' ', Enumerable.Range(0, 2_000))));
}
