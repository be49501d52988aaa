using Broadsheet.Audience.Lists;
using Broadsheet.Audience.Readers;
using Broadsheet.Clients.Audience;
using Xunit;

namespace Broadsheet.Tests.Unit.Audience;

/// <summary>The later of a reader's choices stands, also in records of release 0.4.</summary>
public sealed class ConsentTests
{
    private const string Email = "ada@example.org";
    private static readonly DateTimeOffset Start = new(2026, 5, 1, 0, 0, 0, TimeSpan.Zero);

    // A choice is its origin, yes or no, the newsletter, and its day or a question mark. Lists arrive on day 10.
    [Theory]
    [InlineData("Import yes a ?, Import no b ?, Import yes b ?", "a")]
    [InlineData("Import no a ?, Import yes b ?", "b")]
    [InlineData("Import yes a ?, Import yes b ?, Link no a 1, Import no b ?", "")]
    [InlineData("Confirmation yes a 1, Import no a 2", "")]
    [InlineData("Confirmation yes a 2, Import no a 1", "a")]
    [InlineData("Confirmation yes a 1, Import no a ?", "a")]
    [InlineData("Link no a 1, Import yes a ?, Api yes a ?", "")]
    [InlineData("Link no a 2, Import yes a 1, Api yes a 2", "")]
    [InlineData("Link no a 1, Api yes a 2", "a")]
    [InlineData("Import no a ?, Import yes a 9", "")]
    [InlineData("Import no a ?, Import yes a 11", "a")]
    [InlineData("Import yes a ?, Link no * 1, Import yes b ?", "")]
    [InlineData("Link no * 1, Confirmation yes b 3, Api no * 2", "b")]
    [InlineData("Link no * 1, Api yes b 3, Import no * ?", "")]
    public void The_later_word_wins_and_an_undated_yes_overrules_no_opt_out(string choices, string newsletters)
    {
        var reader = choices
            .Split(", ")
            .Aggregate((Reader?)null, (known, text) =>
                new ReaderEntry(Email, [Parse(text)]).Apply(known, "en", Start.AddYears(1))
            )!;
        Assert.Equal(newsletters, string.Join(' ', reader.ListNewsletters()));
    }

    [Theory]
    [InlineData("Import no a ?", true)]
    [InlineData("Import no a 1", false)]
    [InlineData("Link no a 1", false)]
    public void A_list_that_is_said_to_be_newer_overrules_only_undated_lists(string optOut, bool gets)
    {
        var known = new ReaderEntry(Email, [Parse(optOut)]).Apply(null, "en", Start);
        var reader = new ReaderEntry(Email, [Parse("Import yes a ?")]) { ReplacesLists = true }.Apply(
            known,
            "en",
            Start
        )!;
        Assert.Equal((gets, gets), (reader.Gets("a"), reader.Email is not null));
    }

    [Theory]
    [InlineData(Suppression.Bounce, true, "a b")]
    [InlineData(Suppression.Bounce, false, "")]
    [InlineData(Suppression.Complaint, true, "")]
    [InlineData(Suppression.Blocked, true, "")]
    public void An_import_can_bring_back_whom_release_0_4_suppressed_as_bounced(
        Suppression reason,
        bool isAsked,
        string newsletters
    )
    {
        var stored = new Reader
        {
            Id = Reader.DeriveId(Email),
            Email = Email,
            Suppression = reason,
            Changed = Start,
            Consents =
            [
                new(Start, ConsentOrigin.Import, ["a", "b", "c"], null),
                new(Start, ConsentOrigin.Link, ["a", "b"], null),
                new(Start, ConsentOrigin.Suppression, [], null),
            ],
        };
        var entry = new ReaderEntry(Email, [Parse("Import yes a ?"), Parse("Import yes c ?")])
        {
            RestoresBounced = isAsked,
        };
        Assert.Equal(newsletters, string.Join(' ', entry.Apply(stored, "en", Start)!.ListNewsletters()));
    }

    [Theory]
    [InlineData("bounced", "Import yes a ?", true)]
    [InlineData("blocked", "Import yes a ?", true)]
    [InlineData("complained", "Import yes a ?", false)]
    [InlineData("complained", "Confirmation yes a 1", true)]
    public void Allowing_a_listed_reader_again_restores_the_newsletters_unless_a_complaint_overruled_them(
        string status,
        string choice,
        bool gets
    )
    {
        var known = Reader.Create(Email, "en", Start).Choose([Parse(choice)], Start);
        var suppressed = Import(known, status, new());
        Assert.Equal((false, gets), (suppressed.Gets("a"), suppressed.Allow(Start).Gets("a")));
    }

    [Fact]
    public void A_complaint_that_was_imported_by_mistake_can_be_undone()
    {
        var allowed = Import(Import(null, "subscribed", new()), "complained", new()).Allow(Start);

        Assert.False(Import(allowed, "subscribed", new()).Gets("a"));
        Assert.True(Import(allowed, "subscribed", new() { ReplacesLists = true }).Gets("a"));
    }

    [Theory]
    [InlineData("2020-01-01", true)]
    [InlineData("2026-05-05", false)]
    public void A_dated_complaint_in_a_list_counts_only_if_it_is_later_than_the_confirmation(string day, bool gets)
    {
        var confirmed = Reader.Create(Email, "en", Start).Choose([Parse("Confirmation yes a 1")], Start);
        var known = confirmed with { Allowed = Start.AddDays(1) };

        Assert.Equal(gets, Import(known, "complained", new(), day).Gets("a"));
    }

    private static Reader Import(Reader? known, string status, ListMapping mapping, string day = "")
    {
        var now = Start.AddDays(10);
        var csv = ReaderCsv.Read($"email,status,unsubscribed_at\n{Email},{status},{day}").Value!;
        var list = new ListReader(csv, mapping, "a", now);
        return list.Entries[Email].Apply(known, "en", now)!;
    }

    private static Choice Parse(string text)
    {
        var words = text.Split(' ');
        DateTimeOffset? time = int.TryParse(words[3], out var day) ? Start.AddDays(day) : null;
        return new(words[2], words[1] == "yes", Enum.Parse<ConsentOrigin>(words[0]), time, Start.AddDays(10));
    }
}
