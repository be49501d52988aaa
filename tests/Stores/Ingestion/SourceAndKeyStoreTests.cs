using Broadsheet.Admin.Access;
using Broadsheet.Api;
using Broadsheet.Contracts;
using Broadsheet.Fetching;
using Broadsheet.Ingestion.Sources;
using Broadsheet.Ingestion.Sources.WebSub;
using Broadsheet.Search.Queries;
using Broadsheet.Stores.Documents;
using Xunit;

namespace Broadsheet.Tests.Stores.Ingestion;

/// <summary>Requirements on every store of sources and keys.</summary>
public abstract class SourceAndKeyStoreTests
{
    private static readonly DateTimeOffset Noon = new(2026, 5, 3, 12, 0, 0, 125, TimeSpan.Zero);
    private readonly CancellationToken none = CancellationToken.None;

    internal abstract ISourceStore Sources { get; }

    internal abstract IApiKeyStore Keys { get; }

    internal abstract IOperatorSessionStore Sessions { get; }

    internal abstract DocumentCollection<Subscription> Subscriptions { get; }

    private static FeedSource Source(string id = "aaaa", string name = "Gazette", int minute = 0) =>
        new()
        {
            Id = id,
            Name = name,
            Address = "https://example.org/" + id,
            Section = ["News", "World"],
            Language = "en",
            PollEvery = TimeSpan.FromMinutes(5),
            State = new SourceState
            {
                NextPoll = Noon.AddMinutes(minute),
                LastSuccess = Noon,
                ETag = "\"x\"",
                Dropped = ["one"],
                Failures = 2,
                Accepted = 7,
            },
        };

    [Fact]
    public async Task A_source_can_be_added_once_changed_and_removed()
    {
        Assert.True(await Sources.AddAsync(Source(), none));
        Assert.False(await Sources.AddAsync(Source(name: "Other"), none));
        Assert.Equivalent(Source(), await Sources.FindAsync("aaaa", none), strict: true);
        Assert.True(await Sources.ReplaceAsync(Source(name: "Changed"), none));
        Assert.False(await Sources.ReplaceAsync(Source("bbbb"), none));
        Assert.True(await Sources.AddAsync(Source("cccc", "Aachen Courier"), none));
        Assert.Equal(["Aachen Courier", "Changed"], (await Sources.ListAsync(none)).Select(source => source.Name));
        Assert.True(await Sources.RemoveAsync("aaaa", none));
        Assert.False(await Sources.RemoveAsync("aaaa", none));
        Assert.Null(await Sources.FindAsync("aaaa", none));
    }

    [Fact]
    public async Task Saving_a_sources_state_keeps_the_operators_settings()
    {
        await Sources.AddAsync(Source(), none);
        await Sources.ReplaceAsync(Source(name: "Changed meanwhile"), none);
        await Sources.SetStateAsync(
            "aaaa",
            Source().State with
            {
                LastError = "It did not answer.",
                NextPoll = Noon.AddHours(1),
            },
            none
        );
        await Sources.SetStateAsync("gone", Source().State, none);
        var source = (await Sources.FindAsync("aaaa", none))!;
        Assert.Equal(
            ("Changed meanwhile", "It did not answer.", Noon.AddHours(1)),
            (source.Name, source.State.LastError, source.State.NextPoll)
        );
        Assert.Null(await Sources.FindAsync("gone", none));
    }

    [Fact]
    public async Task A_source_keeps_its_newest_notes_without_repetition()
    {
        await Sources.AddAsync(Source(), none);
        SourceNote Note(int number, string source = "aaaa") =>
            new(source, $"key {number}", SourceNoteKind.Conflict, $"Text {number}", Noon.AddMinutes(number));
        foreach (var number in Enumerable.Range(1, SourceNote.Most + 3))
            Assert.True(await Sources.AddNoteAsync(Note(number), none));
        Assert.True(await Sources.AddNoteAsync(Note(1, "bbbb") with { Kind = SourceNoteKind.Pictures }, none));
        Assert.False(await Sources.AddNoteAsync(Note(SourceNote.Most) with { Text = "Again" }, none));
        var notes = await Sources.ListNotesAsync("aaaa", none);
        Assert.Equal(Enumerable.Range(4, SourceNote.Most).Reverse().Select(number => Note(number)), notes);
        Assert.Equal(SourceNote.Most + 1, (await Sources.ListNotesAsync(null, none)).Count);
        await Sources.RemoveAsync("aaaa", none);
        Assert.Equal(
            [Note(1, "bbbb") with { Kind = SourceNoteKind.Pictures }],
            await Sources.ListNotesAsync(null, none)
        );
    }

    [Fact]
    public async Task Each_due_source_is_claimed_once_and_the_longest_due_comes_first()
    {
        await Sources.AddAsync(Source("aaaa", minute: 1), none);
        await Sources.AddAsync(Source("bbbb", minute: 0), none);
        await Sources.AddAsync(Source("cccc", minute: 9), none);
        Assert.Equal("bbbb", (await Sources.ClaimDueAsync(Noon.AddMinutes(2), Noon.AddMinutes(20), [], none))!.Id);
        Assert.Equal("aaaa", (await Sources.ClaimDueAsync(Noon.AddMinutes(2), Noon.AddMinutes(20), [], none))!.Id);
        Assert.Null(await Sources.ClaimDueAsync(Noon.AddMinutes(2), Noon.AddMinutes(20), [], none));
        Assert.Equal("cccc", (await Sources.ClaimDueAsync(Noon.AddMinutes(9), Noon.AddMinutes(20), [], none))!.Id);
    }

    [Fact]
    public async Task Paused_sources_and_busy_hosts_are_skipped_and_priority_comes_first()
    {
        await Sources.AddAsync(Source("aaaa") with { Host = "busy.example" }, none);
        await Sources.AddAsync(Source("bbbb") with { Host = "free.example", Paused = true }, none);
        await Sources.AddAsync(
            Source("cccc") with
            {
                Host = "free.example",
                State = new SourceState { NextPoll = Noon, GivenUp = Noon },
            },
            none
        );
        await Sources.AddAsync(Source("dddd", minute: 0) with { Host = "free.example" }, none);
        await Sources.AddAsync(Source("eeee", minute: 1) with { Host = "free.example", Priority = 1 }, none);
        Assert.Equal(
            "eeee",
            (
                await Sources.ClaimDueAsync(
                    Noon.AddMinutes(2),
                    Noon.AddMinutes(20),
                    ["busy.example", "other.example"],
                    none
                )
            )!.Id
        );
        Assert.Equal(
            "dddd",
            (await Sources.ClaimDueAsync(Noon.AddMinutes(2), Noon.AddMinutes(20), ["busy.example"], none))!.Id
        );
        Assert.Null(await Sources.ClaimDueAsync(Noon.AddMinutes(2), Noon.AddMinutes(20), ["busy.example"], none));
        Assert.Equal("aaaa", (await Sources.ClaimDueAsync(Noon.AddMinutes(2), Noon.AddMinutes(20), [], none))!.Id);
    }

    [Fact]
    public async Task All_settings_of_a_source_are_saved()
    {
        var source = Source() with
        {
            AlternateAddresses = ["https://b.example/"],
            Host = "example.org",
            SectionRules = [new("/sport", ["Sport"])],
            Rights = "© A",
            Priority = -2,
            FullContent = true,
            Paused = true,
            Credentials = new Credentials { User = "u", Password = "p" },
            State = Source().State with
            {
                Format = "RSS 2.0",
                Title = "A",
                ItemsPerDay = 1.5,
                Polls = 3,
                Unchanged = 2,
                Latest = [new("x", "Headline", Noon)],
                ReadFrom = "https://b.example/",
                GivenUp = Noon,
            },
        };
        await Sources.AddAsync(source, none);
        Assert.Equivalent(source, await Sources.FindAsync("aaaa", none), strict: true);
    }

    [Fact]
    public async Task Each_source_has_one_subscription_found_by_token_or_due_time()
    {
        var first = Subscription.Create("aaaa", new Uri("https://hub.example/"), "topic", Noon);
        await Subscriptions.SetAsync(first, none);
        Assert.Equivalent(first, await Subscriptions.FindByTokenAsync(first.Token, none), strict: true);
        var second = Subscription.Create("aaaa", new Uri("https://hub.example/"), "topic", Noon.AddMinutes(1));
        await Subscriptions.SetAsync(second, none);
        Assert.Null(await Subscriptions.FindByTokenAsync(first.Token, none));
        Assert.Empty(await Subscriptions.ListDueAsync(Noon, none));
        Assert.Equal(second.Token, (await Subscriptions.ListDueAsync(Noon.AddMinutes(1), none)).Single().Token);
        var changed = await Subscriptions.ChangeAsync(
            "aaaa",
            subscription => subscription.Confirmed(TimeSpan.FromHours(1), TimeSpan.FromMinutes(1), Noon),
            none
        );
        Assert.Equal((Noon.AddHours(1), Noon.AddMinutes(48)), (changed!.LeaseEnds, changed.NextRequest));
        Assert.Equivalent(changed, (await Subscriptions.ScanAsync(none)).Single(), strict: true);
        Assert.Null(await Subscriptions.ChangeAsync("bbbb", subscription => subscription, none));
        await Subscriptions.RemoveAsync("aaaa", none);
        Assert.Null(await Subscriptions.FindAsync("aaaa", none));
    }

    private static ApiKeyRecord Key(char digit, int minute = 0, string? label = null) =>
        new()
        {
            Hash = new string(digit, 64),
            MadeAt = Noon.AddMinutes(minute),
            Hint = "abcdef",
            Label = label,
        };

    /// <summary>Stores a key like earlier releases, which only had its hash and time.</summary>
    internal abstract Task AddKeyOfAnEarlierReleaseAsync(string hash, DateTimeOffset madeAt);

    [Fact]
    public async Task Only_one_first_key_is_created()
    {
        Assert.Null(await Keys.FindAsync(Key('a').Hash, none));
        Assert.True(await Keys.AddFirstAsync(Key('a'), none));
        Assert.False(await Keys.AddFirstAsync(Key('b'), none));
        Assert.Equal(Key('a'), await Keys.FindAsync(Key('a').Hash, none));
        Assert.Null(await Keys.FindAsync(Key('b').Hash, none));
    }

    [Fact]
    public async Task The_last_key_is_removed_only_if_forced()
    {
        await Keys.AddFirstAsync(Key('a'), none);
        await Keys.AddAsync(Key('b', 2, "the agency"), none);
        await Keys.AddAsync(Key('c', 1), none);
        await Keys.SetLastUsedAsync(Key('b').Hash, Noon.AddHours(2), none);
        await Keys.SetLastUsedAsync(Key('b').Hash, Noon.AddHours(1), none);
        await Keys.SetLastUsedAsync(Key('d').Hash, Noon, none);
        Assert.Equal(
            [Key('a'), Key('c', 1), Key('b', 2, "the agency") with { LastUsed = Noon.AddHours(2) }],
            await Keys.ListAsync(none)
        );

        Assert.False(await Keys.RemoveAsync(Key('d').Hash, evenTheLast: false, none));
        Assert.True(await Keys.RemoveAsync(Key('a').Hash, evenTheLast: false, none));
        // After the first key was removed, a new first key is still refused.
        Assert.False(await Keys.AddFirstAsync(Key('e'), none));
        Assert.True(await Keys.RemoveAsync(Key('c').Hash, evenTheLast: false, none));
        Assert.False(await Keys.RemoveAsync(Key('b').Hash, evenTheLast: false, none));
        Assert.NotNull(await Keys.FindAsync(Key('b').Hash, none));
        Assert.True(await Keys.RemoveAsync(Key('b').Hash, evenTheLast: true, none));
        Assert.Empty(await Keys.ListAsync(none));
        Assert.True(await Keys.AddFirstAsync(Key('e'), none));
    }

    [Fact]
    public async Task One_key_remains_when_all_are_removed_concurrently()
    {
        await Keys.AddFirstAsync(Key('a'), none);
        foreach (var digit in "bcdef")
            await Keys.AddAsync(Key(digit), none);
        await Task.WhenAll(
            "abcdef".Select(digit => Task.Run(() => Keys.RemoveAsync(Key(digit).Hash, evenTheLast: false, none)))
        );
        Assert.NotEmpty(await Keys.ListAsync(none));
    }

    [Fact]
    public async Task A_key_of_an_earlier_release_can_be_used_and_removed()
    {
        await AddKeyOfAnEarlierReleaseAsync(Key('a').Hash, Noon);
        Assert.Equal([Key('a') with { Hint = null }], await Keys.ListAsync(none));
        Assert.False(await Keys.AddFirstAsync(Key('b'), none));
        await Keys.SetLastUsedAsync(Key('a').Hash, Noon.AddHours(1), none);
        Assert.Equal(Noon.AddHours(1), (await Keys.FindAsync(Key('a').Hash, none))!.LastUsed);
        await Keys.AddAsync(Key('b'), none);
        Assert.True(await Keys.RemoveAsync(Key('a').Hash, evenTheLast: false, none));
    }

    [Fact]
    public async Task A_session_ends_when_it_expires_or_it_or_its_key_is_removed()
    {
        OperatorSession Session(string id, string key = "k", int hours = 12) =>
            new()
            {
                Id = id,
                KeyHash = key,
                EndsAt = Noon.AddHours(hours),
                LastUsed = Noon,
            };
        await Sessions.AddAsync(Session("one"), Noon, none);
        await Sessions.AddAsync(Session("two", "other"), Noon, none);
        await Sessions.AddAsync(Session("three", "other"), Noon, none);
        await Sessions.AddAsync(Session("four", hours: 1), Noon, none);
        Assert.Equal(Session("one"), await Sessions.FindAsync("one", none));
        Assert.Null(await Sessions.FindAsync("none", none));
        await Sessions.SetLastUsedAsync("one", Noon.AddMinutes(5), none);
        Assert.Equal(Session("one") with { LastUsed = Noon.AddMinutes(5) }, await Sessions.FindAsync("one", none));
        await Sessions.RemoveOfKeyAsync("other", none);
        Assert.Null(await Sessions.FindAsync("two", none));
        Assert.Null(await Sessions.FindAsync("three", none));
        Assert.NotNull(await Sessions.FindAsync("four", none));
        await Sessions.AddAsync(Session("five"), Noon.AddHours(1), none);
        Assert.Null(await Sessions.FindAsync("four", none));
        await Sessions.RemoveAsync("one", none);
        Assert.Null(await Sessions.FindAsync("one", none));
        Assert.NotNull(await Sessions.FindAsync("five", none));
    }

    [Fact]
    public async Task A_source_keeps_its_policy_and_its_position_at_an_agency()
    {
        var source = new FeedSource
        {
            Id = "ap",
            Name = "AP",
            Address = "https://ap.example/feed",
            Policy = "review-all",
            Profile = "ap",
        };
        var state = new SourceState
        {
            Agency = new()
            {
                Address = source.Address,
                Next = source.Address + "?seq=7",
                Retries =
                [
                    new()
                    {
                        Key = "a",
                        Json = "{}",
                        FailedAt = DateTimeOffset.UnixEpoch,
                    },
                    new() { Key = "b" },
                ],
                Downloaded = ["c"],
            },
        };
        await Sources.AddAsync(source, none);
        await Sources.SetStateAsync(source.Id, state, none);
        Assert.Equivalent(source with { State = state }, await Sources.FindAsync(source.Id, none), strict: true);
    }

    [Fact]
    public async Task A_key_keeps_its_policy_and_profile()
    {
        var agency = Key('a') with { Policy = "review-all", Profile = "dpa" };
        await Keys.AddAsync(agency, none);
        Assert.Equal(agency, await Keys.FindAsync(agency.Hash, none));
    }

    [Fact]
    public async Task The_last_key_that_may_operate_stays_although_others_exist()
    {
        var reader = Key('b') with { Scopes = "read", Sections = "sport news/local" };
        await Keys.AddAsync(Key('a') with { Scopes = "read operate" }, none);
        await Keys.AddAsync(reader, none);
        Assert.Equal(reader, await Keys.FindAsync(reader.Hash, none));
        Assert.False(await Keys.RemoveAsync(Key('a').Hash, evenTheLast: false, none));
        Assert.True(await Keys.RemoveAsync(reader.Hash, evenTheLast: false, none));
    }
}
