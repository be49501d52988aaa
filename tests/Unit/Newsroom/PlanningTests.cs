using System.Globalization;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Drafts;
using Broadsheet.Newsroom.Planning;
using Xunit;

namespace Broadsheet.Tests.Unit.Newsroom;

/// <summary>Names in a line or a comment, days and periods.</summary>
public sealed class PlanningTests
{
    private static readonly Actor[] People =
    [
        .. "Ada Byron|Sam One|Sam Two|Anne Roy|Anne-Marie Roy|ليلى حداد|Jo|Jo March"
            .Split('|')
            .Select(name => new Actor(name, name, Permissions.Write, null)),
    ];

    [Theory]
    [InlineData("@ada, please", "Ada Byron")]
    [InlineData("(@Ada Byron) and @Ada again", "Ada Byron")]
    [InlineData("@Sam Two and @Sam One", "Sam Two|Sam One")]
    [InlineData("@Sam, which of you?", "")]
    [InlineData("@Anne-Marie", "Anne-Marie Roy")]
    [InlineData("@Anne-Sophie", "")]
    [InlineData("@Anne - at once", "Anne Roy")]
    [InlineData("يا @ليلى، اتصلي", "ليلى حداد")]
    [InlineData("@Jo and @Jo March", "Jo|Jo March")]
    [InlineData("write to desk@ada.example or @Adam, 3 @ 4", "")]
    [InlineData("@", "")]
    public void A_mention_is_a_whole_name_or_a_first_name_that_one_person_has(string text, string names) =>
        Assert.Equal(names, string.Join('|', MentionRules.FindPeople(text, People).Select(person => person.Name)));

    [Theory]
    [InlineData("Budget vote @Ada #Politics", "Budget vote", "Ada Byron", "News / Politics")]
    [InlineData("#sport @Sam Two  Derby day", "Derby day", "Sam Two", "Sport")]
    [InlineData("Cup #Sport/Local", "Cup", null, "Sport / Local")]
    [InlineData("Bins #Local", "Bins #Local", null, null)]
    [InlineData("#MeToo at ten, says @cityhall of C#", "#MeToo at ten, says @cityhall of C#", null, null)]
    public void A_line_loses_only_the_names_of_a_person_and_a_section(
        string line,
        string title,
        string? who,
        string? section
    )
    {
        string[][] sections =
        [
            ["News", "Politics"],
            ["News", "Local"],
            ["Sport"],
            ["Sport"],
            ["Sport", "Local"],
        ];
        var read = StoryLine.Parse(line, People, sections);
        Assert.Equal((title, who, section), (read.Title, read.Person?.Name, read.Section));
    }

    [Fact]
    public void A_mention_waits_until_its_person_comments_or_its_thread_is_resolved()
    {
        var thread = new DraftComment("1", "Eve", default, "@a", null, null, false) { WaitsFor = ["a"] };
        var draft = MentionRules.AddComment(new() { Id = "d" }, thread, "eve");
        draft = MentionRules.AddComment(draft, thread with { Id = "2", Parent = "1", WaitsFor = ["a", "b"] }, "eve");
        Assert.Equal("a b", draft.MentionedIds);

        draft = MentionRules.AddComment(draft, thread with { Id = "3", WaitsFor = [] }, "a");
        Assert.Equal("b", draft.MentionedIds);

        var resolved = draft.Comments.Select(comment => comment with { IsResolved = comment.Id == "1" });
        Assert.Null(MentionRules.SetComments(draft, resolved).MentionedIds);
    }

    [Theory]
    [InlineData("2027-03-26T05:00Z", "2027-03-29", "2027-03-29T04:00Z")]
    [InlineData("2027-10-31T22:30Z", "2027-10-30", "2027-10-30T21:30Z")]
    [InlineData("2027-03-26T01:30Z", "2027-03-28", "2027-03-28T01:30Z")]
    [InlineData("2027-10-29T00:30Z", "2027-10-31", "2027-10-31T00:30Z")]
    public void A_move_keeps_the_local_time_unless_the_clocks_skip_it(string time, string day, string moved) =>
        Assert.Equal(
            DateTimeOffset.Parse(moved, CultureInfo.InvariantCulture),
            PlanRules.MoveToDay(
                DateTimeOffset.Parse(time, CultureInfo.InvariantCulture),
                PlanRules.ParseDay(day)!.Value,
                TimeZoneInfo.FindSystemTimeZoneById("Europe/Berlin")
            )
        );

    [Theory]
    [InlineData("week", "en", "2027-01-04 2027-01-11")]
    [InlineData("week", "fa", "2027-01-02 2027-01-09")]
    [InlineData("list", "de", "2027-01-05 2027-01-12")]
    [InlineData("month", "fr", "2027-01-01 2027-02-01")]
    [InlineData("month", "fa", "2026-12-22 2027-01-21")]
    public void Weeks_and_months_are_those_of_the_language(string view, string language, string period)
    {
        var (since, before) = new CalendarQuery(view, null).GetPeriod(new(2027, 1, 5), new(language));
        Assert.Equal(period, $"{PlanRules.Format(since)} {PlanRules.Format(before)}");
    }
}
