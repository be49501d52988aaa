using Broadsheet.Contracts;
using Broadsheet.Hosting.Metrics;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Intake.Articles;
using Xunit;

namespace Broadsheet.Tests.Stores.Ingestion;

/// <summary>Requirements on every store of acceptances and receipts.</summary>
public abstract class AcceptanceStoreTests
{
    private protected static readonly DateTimeOffset Noon = new(2026, 5, 3, 12, 0, 0, 125, TimeSpan.Zero);
    private protected readonly CancellationToken none = CancellationToken.None;

    internal abstract IAcceptanceStore Store { get; }

    private protected static Acceptance Acceptance(string article = "aaaaaaaaaaaaaaaa", int second = 0) =>
        new()
        {
            Id = Guid.CreateVersion7(Noon.AddSeconds(second)),
            ReceivedAt = Noon.AddSeconds(second),
            Fingerprint = "f" + second,
            TraceParent = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01",
            Article = new Article
            {
                Id = article,
                Language = "en",
                Section = ["News"],
                Headline = "Headline",
                Body = "<p>x</p>",
                Bylines = [new Byline { Name = "Mara Velde" }],
                FirstPublished = Noon,
                Updated = Noon,
                Source = new Source { Name = "Gazette" },
            },
        };

    private protected static ArticleStored Stored(Acceptance acceptance, int version, string path = "/news/x") =>
        new()
        {
            ReceiptId = acceptance.Id,
            ArticleId = acceptance.ArticleId,
            Version = version,
            Path = path,
            StoredAt = Noon.AddMinutes(version),
        };

    private protected static ArticleIndexed Indexed(int version, int minute) =>
        new()
        {
            ArticleId = "aaaaaaaaaaaaaaaa",
            Version = version,
            IndexedAt = Noon.AddMinutes(minute),
        };

    private protected static ArticleVisible Visible(int version, int minute) =>
        new()
        {
            ArticleId = "aaaaaaaaaaaaaaaa",
            Version = version,
            VisibleAt = Noon.AddMinutes(minute),
        };

    [Fact]
    public async Task Only_an_acceptance_that_still_waits_is_replaced()
    {
        var parked = Acceptance() with { IsParked = true };
        await Store.AddAsync([parked], none);

        await Store.ReplaceAsync(parked with { IsParked = null }, none);
        await Store.ReplaceAsync(Acceptance(second: 1), none);

        Assert.Null(Assert.Single(await Store.ListWaitingAsync(Guid.Empty, 9, none)).IsParked);
    }

    [Fact]
    public async Task The_writes_of_some_articles_and_the_takedowns_are_listed_in_their_order()
    {
        var inHand = Acceptance(second: 0);
        var copy = Acceptance(second: 1);
        var other = Acceptance("bbbbbbbbbbbbbbbb", second: 2) with { IsTakedown = true };
        var kill = Acceptance(second: 3) with { Article = null, IsTakedown = true };
        kill = kill with
        {
            Order = new ArticleOrdered
            {
                ReceiptId = kill.Id,
                OrderedAt = kill.ReceivedAt,
                ArticleId = copy.ArticleId,
                Kill = new(),
            },
        };
        await Store.AddAsync([kill, other, copy, inHand], none);

        var waiting = await Store.ListWaitingAsync([copy.ArticleId, "cccccccccccccccc"], [inHand.Id], none);
        Assert.Equal([copy.Id, kill.Id], waiting.Select(one => one.Id));
        Assert.Equal([other.Id, kill.Id], (await Store.ListTakedownsAsync(Guid.Empty, 9, none)).Select(one => one.Id));
        Assert.Equal(kill.Id, Assert.Single(await Store.ListTakedownsAsync(other.Id, 9, none)).Id);
    }

    [Fact]
    public async Task The_backlog_tells_how_many_articles_wait_and_since_when()
    {
        Assert.Equal(new Backlog(0, null), await Store.GetBacklogAsync(none));
        var (oldest, newest) = (Acceptance(), Acceptance("bbbbbbbbbbbbbbbb", 5));
        await Store.AddAsync([newest, oldest], none);
        Assert.Equal(new Backlog(2, Noon), await Store.GetBacklogAsync(none));
        await Store.RecordAsync(Stored(oldest, 1), none);
        Assert.Equal(new Backlog(1, Noon.AddSeconds(5)), await Store.GetBacklogAsync(none));
    }

    [Fact]
    public async Task Removing_an_acceptance_leaves_the_others_of_its_article()
    {
        var removed = Acceptance();
        var kept = Acceptance(second: 1);
        await Store.AddAsync([removed, kept], none);

        await Store.RemoveAsync(removed.Id, none);

        Assert.Equal(kept.Id, Assert.Single(await Store.ListWaitingAsync(Guid.Empty, 10, none)).Id);
    }

    [Fact]
    public async Task Accepted_articles_wait_in_order_until_they_are_stored()
    {
        Assert.True(await Store.IsEmptyAsync(none));
        var (one, two, three) = (Acceptance(), Acceptance("bbbbbbbbbbbbbbbb", 1), Acceptance("aaaaaaaaaaaaaaaa", 2));
        await Store.AddAsync([one, two, three], none);
        Assert.False(await Store.IsEmptyAsync(none));
        Assert.Equivalent(new[] { one, two, three }, await Store.ListWaitingAsync(Guid.Empty, 10, none), strict: true);
        Assert.Equal([two.Id], (await Store.ListWaitingAsync(one.Id, 1, none)).Select(acceptance => acceptance.Id));
        Assert.Equal(2, await Store.CountWaitingAsync("aaaaaaaaaaaaaaaa", none));

        await Store.RecordAsync(Stored(one, 1), none);
        Assert.Equal([two.Id], await Store.FilterWaitingAsync([one.Id, two.Id], none));
        Assert.Equal(
            [two.Id, three.Id],
            (await Store.ListWaitingAsync(Guid.Empty, 10, none)).Select(acceptance => acceptance.Id)
        );
        Assert.Equal(1, await Store.CountWaitingAsync("aaaaaaaaaaaaaaaa", none));
        await Store.RecordAsync(Stored(one, 1), none);
        Assert.Equal(1, await Store.CountWaitingAsync("aaaaaaaaaaaaaaaa", none));
    }

    [Fact]
    public async Task Concurrent_receipts_of_many_articles_are_all_recorded()
    {
        var accepted = Enumerable.Range(0, 150).Select(number => Acceptance(number.ToString("x16"), number)).ToList();
        await Store.AddAsync(accepted, none);
        await Task.WhenAll(
            accepted.SelectMany(one =>
                new[]
                {
                    Task.Run(() => Store.RecordAsync(Stored(one, 1), none)),
                    Task.Run(() =>
                        Store.RecordAsync(
                            new ArticleIndexed
                            {
                                ArticleId = one.ArticleId,
                                Version = 1,
                                IndexedAt = Noon,
                            },
                            none
                        )
                    ),
                    Task.Run(() =>
                        Store.RecordAsync(
                            new ArticleVisible
                            {
                                ArticleId = one.ArticleId,
                                Version = 1,
                                VisibleAt = Noon,
                            },
                            none
                        )
                    ),
                }
            )
        );
        Assert.Empty(await Store.ListWaitingAsync(Guid.Empty, 10, none));
        var receipts = await Task.WhenAll(accepted.Select(one => Store.FindAsync(one.ArticleId, none)));
        Assert.All(receipts, receipt =>
            Assert.Equal((1, 1, 1), (receipt!.Version, receipt.Indexed.Version, receipt.Visible.Version))
        );
    }

    [Fact]
    public async Task Receipts_of_unknown_articles_are_recorded()
    {
        var accepted = Enumerable.Range(0, 20).Select(number => Acceptance(number.ToString("x16"), number)).ToList();
        await Store.AddAsync([.. accepted.Where((_, at) => at % 2 == 0)], none);
        await Task.WhenAll(
            accepted.Select(one =>
                Task.Run(() =>
                    Store.RecordAsync(
                        new ArticleVisible
                        {
                            ArticleId = one.ArticleId,
                            Version = 1,
                            VisibleAt = Noon,
                        },
                        none
                    )
                )
            )
        );
        var receipts = await Task.WhenAll(accepted.Select(one => Store.FindAsync(one.ArticleId, none)));
        Assert.All(receipts, receipt => Assert.Equal(new ReceiptStep(1, Noon), receipt!.Visible));
        Assert.Equal(10, receipts.Count(receipt => receipt!.Received is null));
    }

    [Fact]
    public async Task Accepting_an_article_again_keeps_its_receipts()
    {
        var (known, again, fresh) = (Acceptance(), Acceptance(second: 1), Acceptance("bbbbbbbbbbbbbbbb", 2));
        await Store.AddAsync([known], none);
        await Store.RecordAsync(Stored(known, 1), none);
        await Store.AddAsync([again, fresh], none);
        var (before, other) = (
            await Store.FindAsync("aaaaaaaaaaaaaaaa", none),
            await Store.FindAsync("bbbbbbbbbbbbbbbb", none)
        );
        Assert.Equal((1, Noon.AddSeconds(1), "f1"), (before!.Version, before.Received, before.Fingerprint));
        Assert.Equal((0, Noon.AddSeconds(2), "f2"), (other!.Version, other.Received, other.Fingerprint));
    }

    [Fact]
    public async Task An_empty_batch_writes_nothing()
    {
        await Store.AddAsync([], none);
        Assert.True(await Store.IsEmptyAsync(none));
        Assert.Null(await Store.FindAsync("aaaaaaaaaaaaaaaa", none));
    }

    [Fact]
    public async Task Receipts_record_each_step()
    {
        var acceptance = Acceptance();
        await Store.AddAsync([acceptance], none);
        Assert.Equivalent(
            new ReceiptState
            {
                Id = "aaaaaaaaaaaaaaaa",
                Received = Noon,
                Fingerprint = "f0",
            },
            await Store.FindAsync("aaaaaaaaaaaaaaaa", none),
            strict: true
        );
        await Store.RecordAsync(Stored(acceptance, 1), none);
        await Store.RecordAsync(Indexed(1, 2), none);
        await Store.RecordAsync(Visible(1, 3), none);
        Assert.Equivalent(
            new ReceiptState
            {
                Id = "aaaaaaaaaaaaaaaa",
                Received = Noon,
                Fingerprint = "f0",
                Version = 1,
                Stored = Noon.AddMinutes(1),
                Path = "/news/x",
                Indexed = new ReceiptStep(1, Noon.AddMinutes(2)),
                Visible = new ReceiptStep(1, Noon.AddMinutes(3)),
            },
            await Store.FindAsync("aaaaaaaaaaaaaaaa", none),
            strict: true
        );
    }

    [Fact]
    public async Task Older_receipts_and_repeated_ones_change_nothing()
    {
        var (first, second) = (Acceptance(), Acceptance(second: 1));
        await Store.AddAsync([first, second], none);
        await Store.RecordAsync(Stored(second, 2, "/new"), none);
        await Store.RecordAsync(Stored(first, 1, "/old"), none);
        await Store.RecordAsync(Indexed(2, 5), none);
        await Store.RecordAsync(Indexed(2, 9), none);
        await Store.RecordAsync(Indexed(1, 9), none);
        await Store.RecordAsync(Visible(2, 6), none);
        await Store.RecordAsync(Visible(1, 9), none);
        var receipts = (await Store.FindAsync("aaaaaaaaaaaaaaaa", none))!;
        Assert.Equal(
            (2, "/new", Noon.AddSeconds(1), "f1"),
            (receipts.Version, receipts.Path, receipts.Received, receipts.Fingerprint)
        );
        Assert.Equal(
            (new ReceiptStep(2, Noon.AddMinutes(5)), new ReceiptStep(2, Noon.AddMinutes(6))),
            (receipts.Indexed, receipts.Visible)
        );
        Assert.Empty(await Store.ListWaitingAsync(Guid.Empty, 10, none));
    }

    [Fact]
    public async Task Concurrent_receipts_of_one_article_are_all_recorded()
    {
        var acceptance = Acceptance();
        await Task.WhenAll(
            Store.RecordAsync(Visible(1, 3), none),
            Store.RecordAsync(Indexed(1, 2), none),
            Store.RecordAsync(Stored(acceptance, 1), none),
            Store.AddAsync([acceptance], none)
        );
        var receipts = (await Store.FindAsync("aaaaaaaaaaaaaaaa", none))!;
        Assert.Equal(
            (1, 1, 1, Noon),
            (receipts.Version, receipts.Indexed.Version, receipts.Visible.Version, receipts.Received)
        );
    }

    [Fact]
    public async Task A_joined_copy_shows_the_receipts_of_its_article()
    {
        var (whole, copy) = (Acceptance(), Acceptance("bbbbbbbbbbbbbbbb", 1));
        await Store.AddAsync([whole, copy], none);
        await Store.RecordAsync(Stored(whole, 1), none);
        await Store.RecordAsync(
            Stored(whole, 2, "/news/y") with
            {
                ReceiptId = copy.Id,
                ReceivedAs = "bbbbbbbbbbbbbbbb",
            },
            none
        );
        await Store.RecordAsync(Indexed(2, 5), none);
        await Store.RecordAsync(Visible(2, 6), none);
        Assert.Empty(await Store.ListWaitingAsync(Guid.Empty, 10, none));
        Assert.Equivalent(
            new ReceiptState
            {
                Id = "bbbbbbbbbbbbbbbb",
                PartOf = "aaaaaaaaaaaaaaaa",
                Received = Noon.AddSeconds(1),
                Fingerprint = "f1",
                Version = 2,
                Stored = Noon.AddMinutes(2),
                Path = "/news/y",
                Indexed = new ReceiptStep(2, Noon.AddMinutes(5)),
                Visible = new ReceiptStep(2, Noon.AddMinutes(6)),
            },
            await Store.FindAsync("bbbbbbbbbbbbbbbb", none),
            strict: true
        );
        Assert.Null((await Store.FindAsync("aaaaaaaaaaaaaaaa", none))!.PartOf);

        // Later its text differs, and it becomes an article of its own.
        var later = Acceptance("bbbbbbbbbbbbbbbb", 2);
        await Store.AddAsync([later], none);
        await Store.RecordAsync(Stored(later, 1, "/news/z"), none);
        var own = (await Store.FindAsync("bbbbbbbbbbbbbbbb", none))!;
        Assert.Equal((null, 1, "/news/z", 0), (own.PartOf, own.Version, own.Path, own.Indexed.Version));
    }

    [Fact]
    public async Task The_acceptance_store_is_ready() => Assert.Null(await Store.GetMissingAsync(none));

    private async Task CompleteAsync(Acceptance acceptance, int version)
    {
        await Store.AddAsync([acceptance], none);
        await Store.RecordAsync(Stored(acceptance, version), none);
        await Store.RecordAsync(Indexed(version, 10 * version) with { ArticleId = acceptance.ArticleId }, none);
        await Store.RecordAsync(Visible(version, 10 * version + 1) with { ArticleId = acceptance.ArticleId }, none);
    }

    private async Task<IEnumerable<string>> ExpireAsync(DateTimeOffset before)
    {
        var ids = await Store.ListExpiredAsync(before, 100, none);
        await Store.ExpireAsync(ids, before, none);
        Assert.Empty(await Store.ListExpiredAsync(before, 100, none));
        return ids.Order(StringComparer.Ordinal);
    }

    [Fact]
    public async Task Only_old_and_complete_receipts_expire_and_acceptances_stay()
    {
        var (late, waiting, copy) = (Acceptance("late"), Acceptance("waiting"), Acceptance("copy"));
        await CompleteAsync(Acceptance("old"), 1);
        await CompleteAsync(Acceptance("resent", second: 7_200), 1);
        await CompleteAsync(Acceptance("edited"), 120);
        await Store.AddAsync([late, waiting, copy], none);
        await Store.RecordAsync(Stored(late, 1), none);
        await Store.RecordAsync(Stored(copy, 1) with { ArticleId = "old", ReceivedAs = "copy" }, none);

        Assert.Equal(["copy", "old", "waiting"], await ExpireAsync(Noon.AddHours(1)));
        Assert.Equal(waiting.Id, Assert.Single(await Store.ListWaitingAsync(Guid.Empty, 10, none)).Id);
        Assert.Equal("f0", (await Store.FindAsync("waiting", none))!.Fingerprint);
        var ofCopy = (await Store.FindAsync("copy", none))!;
        Assert.Equal(("old", 1, "f0"), (ofCopy.PartOf, ofCopy.Version, ofCopy.Fingerprint));
        // A receipt that was listed may have changed since.
        await Store.ExpireAsync(["resent"], Noon.AddHours(1), none);
        Assert.NotNull((await Store.FindAsync("resent", none))!.Received);
    }

    [Fact]
    public async Task An_expired_receipt_stays_complete_through_a_repeated_copy_and_follows_a_new_version()
    {
        const string Id = "aaaaaaaaaaaaaaaa";
        await CompleteAsync(Acceptance(), 1);
        await ExpireAsync(Noon.AddHours(1));
        var done = new ReceiptStep(1, Noon.AddMinutes(11));
        var expected = new ReceiptState
        {
            Id = Id,
            Fingerprint = "f0",
            Version = 1,
            Stored = done.At,
            Path = "/articles/" + Id,
            Indexed = done,
            Visible = done,
        };
        Assert.Equal(expected, await Store.FindAsync(Id, none));
        Assert.Equal([expected], await Store.ListReceiptsAsync([Id, "unknown"], none));
        Assert.False(await Store.IsEmptyAsync(none));

        var repeated = Acceptance(second: 5);
        await Store.AddAsync([repeated], none);
        await Store.RecordAsync(Stored(repeated, 1), none);
        Assert.Equal(done, (await Store.FindAsync(Id, none))!.Visible);
        Assert.Equal([Id], await ExpireAsync(Noon.AddHours(1)));

        await Store.RecordAsync(Stored(repeated, 2, "/news/y"), none);
        var changed = (await Store.FindAsync(Id, none))!;
        Assert.Equal((2, "/news/y", true), (changed.Version, changed.Path, changed.Visible.Version < 2));
        Assert.Empty(await ExpireAsync(Noon.AddHours(1)));
    }
}
