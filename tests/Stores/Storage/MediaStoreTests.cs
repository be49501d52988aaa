using Broadsheet.Contracts;
using Broadsheet.Storage.Media;
using Xunit;

namespace Broadsheet.Tests.Stores.Storage;

/// <summary>Requirements on every store of pictures.</summary>
public abstract class MediaStoreTests
{
    private readonly CancellationToken none = CancellationToken.None;

    internal abstract IMediaStore Store { get; }

    private protected static Medium Medium(char digit) =>
        new()
        {
            Id = new string(digit, 32),
            Width = 2560,
            Height = 1707,
            Focus = new FocalPoint { X = 0.25, Y = 1 },
            Colour = "#8a6d3f",
        };

    private protected static byte[] Bytes(int length, byte first = 1) =>
        [first, .. Enumerable.Range(0, length - 1).Select(number => (byte)number)];

    private protected static KilledPicture Killed(string id) =>
        new()
        {
            Id = id,
            KilledAt = DateTimeOffset.UnixEpoch,
            Reason = "No licence",
        };

    /// <summary>Checks for files that the store hides but has not deleted.</summary>
    private protected virtual Task AssertNothingIsLeftAsync() => Task.CompletedTask;

    [Fact]
    public async Task Several_media_are_found_at_once_without_killed_and_unknown_ones()
    {
        foreach (var digit in "abcd")
            await Store.SaveAsync(Medium(digit), Bytes(10), none);
        await Store.KillAsync(Killed(Medium('b').Id), none);

        var found = await Store.FindAllAsync([.. "abce".Select(digit => Medium(digit).Id)], none);

        Assert.Equal([Medium('a'), Medium('c')], found.OrderBy(entry => entry.Key).Select(entry => entry.Value));
    }

    [Fact]
    public async Task Motion_and_omissions_are_stored_with_a_medium()
    {
        Omission[] omissions = [new(OmissionKind.FurtherPictures)];
        await Store.SaveAsync(Medium('a') with { IsAnimated = true, Omissions = omissions }, Bytes(10), default);
        var stored = await Store.FindAsync(Medium('a').Id, default);
        Assert.True(stored!.IsAnimated);
        Assert.Equal(omissions, stored.Omissions);
    }

    [Fact]
    public async Task A_picture_and_its_master_file_are_read_back_unchanged()
    {
        Assert.Null(await Store.FindAsync(Medium('a').Id, none));
        Assert.Null(await Store.FindMasterAsync(Medium('a').Id, none));
        await Store.SaveAsync(Medium('a'), Bytes(3_000_001), none);
        await Store.SaveAsync(Medium('b') with { Colour = null }, Bytes(10), none);
        Assert.Equal(Medium('a'), await Store.FindAsync(Medium('a').Id, none));
        Assert.Equal(Bytes(3_000_001), await Store.FindMasterAsync(Medium('a').Id, none));
        Assert.Null((await Store.FindAsync(Medium('b').Id, none))!.Colour);
    }

    [Fact]
    public async Task More_pictures_than_fit_a_page_are_each_listed_once()
    {
        var ids = Enumerable.Range(0, 510).Select(number => $"{number:x32}").ToList();
        await Parallel.ForEachAsync(ids, async (id, _) =>
            await Store.SaveAsync(Medium('a') with { Id = id }, [1], none)
        );
        Assert.Equal(ids, await Store.ListAsync(none).Select(medium => medium.Id).ToListAsync(none));
    }

    [Fact]
    public async Task Saving_a_picture_again_changes_nothing()
    {
        await Store.SaveAsync(Medium('a'), Bytes(1_000), none);
        await Store.SaveAsync(Medium('a') with { Width = 1 }, Bytes(1_000, first: 9), none);
        Assert.Equal(Medium('a'), await Store.FindAsync(Medium('a').Id, none));
        Assert.Equal(Bytes(1_000), await Store.FindMasterAsync(Medium('a').Id, none));
    }

    [Fact]
    public async Task Concurrent_saves_of_the_same_picture_succeed()
    {
        await Task.WhenAll(Enumerable.Range(0, 8).Select(_ => Store.SaveAsync(Medium('a'), Bytes(600_000), none)));
        Assert.Equal(Bytes(600_000), await Store.FindMasterAsync(Medium('a').Id, none));
    }

    [Fact]
    public async Task Each_rendition_is_found_by_its_name()
    {
        await Store.SaveAsync(Medium('a'), Bytes(10), none);
        Assert.Null(await Store.FindRenditionAsync(Medium('a').Id, "320.avif", none));
        await Store.SaveRenditionAsync(Medium('a').Id, "320.avif", Bytes(500_000), none);
        await Store.SaveRenditionAsync(Medium('a').Id, "320-16x9.avif", Bytes(20, first: 7), none);
        await Store.SaveRenditionAsync(Medium('a').Id, "320.avif", Bytes(500_000), none);
        Assert.Equal(Bytes(500_000), await Store.FindRenditionAsync(Medium('a').Id, "320.avif", none));
        Assert.Equal(Bytes(20, first: 7), await Store.FindRenditionAsync(Medium('a').Id, "320-16x9.avif", none));
        Assert.Null(await Store.FindRenditionAsync(Medium('b').Id, "320.avif", none));
        Assert.Equal(Bytes(10), await Store.FindMasterAsync(Medium('a').Id, none));
    }

    [Fact]
    public async Task A_picture_that_is_killed_while_its_renditions_are_saved_and_read_is_gone()
    {
        for (var round = 0; round < 10; round++)
        {
            var medium = Medium((char)('a' + round));
            await Store.SaveAsync(medium, Bytes(600_000), none);
            await Store.SaveRenditionAsync(medium.Id, "320.avif", Bytes(600_000), none);
            await Task.WhenAll([
                .. Enumerable
                    .Range(0, 4)
                    .Select(number => Store.SaveRenditionAsync(medium.Id, $"{number}.avif", Bytes(2_000), none)),
                Store.FindRenditionAsync(medium.Id, "320.avif", none),
                Store.KillAsync(new KilledPicture { Id = medium.Id, KilledAt = DateTimeOffset.UnixEpoch }, none),
                Store.FindMasterAsync(medium.Id, none),
            ]);
            Assert.Null(await Store.FindMasterAsync(medium.Id, none));
            Assert.Null(await Store.FindRenditionAsync(medium.Id, "320.avif", none));
            Assert.Null(await Store.FindRenditionAsync(medium.Id, "0.avif", none));
        }
        await AssertNothingIsLeftAsync();
    }

    [Fact]
    public async Task A_picture_that_is_killed_while_it_is_saved_is_gone_and_is_never_saved_again()
    {
        var media = "0123456789abcdef".Select(Medium).ToList();
        foreach (var (round, medium) in media.Index())
        {
            var save = Task.Run(() => Store.SaveAsync(medium, Bytes(600_000), none));
            await Task.Delay(round);
            await Task.WhenAll(save, Store.KillAsync(Killed(medium.Id), none));
            await Store.SaveAsync(medium, Bytes(10), none);
            await Store.SaveRenditionAsync(medium.Id, "320.avif", Bytes(10), none);
            Assert.Null(await Store.FindAsync(medium.Id, none));
            Assert.Null(await Store.FindMasterAsync(medium.Id, none));
            Assert.Null(await Store.FindRenditionAsync(medium.Id, "320.avif", none));
        }
        Assert.Equal(media.Select(medium => Killed(medium.Id)), await Store.ListKilledAsync(none).ToListAsync(none));
        Assert.Empty(await Store.ListAsync(none).ToListAsync(none));
        await AssertNothingIsLeftAsync();
    }

    [Fact]
    public async Task A_deleted_picture_leaves_nothing_and_can_be_saved_again()
    {
        var id = Medium('a').Id;
        await Store.SaveAsync(Medium('a'), Bytes(10), none);
        await Store.SaveRenditionAsync(id, "320.avif", Bytes(10), none);
        await Store.DeleteAsync(id, none);
        Assert.Null(await Store.FindAsync(id, none));
        Assert.Null(await Store.FindRenditionAsync(id, "320.avif", none));
        await AssertNothingIsLeftAsync();
        await Store.KillAsync(Killed(id), none);
        await Store.DeleteAsync(id, none);
        await Store.SaveAsync(Medium('a'), Bytes(20), none);
        Assert.Equal(Bytes(20), await Store.FindMasterAsync(id, none));
    }

    [Fact]
    public async Task Deleting_renditions_spares_the_kept_ones_the_master_and_other_pictures()
    {
        var (id, other) = (Medium('a').Id, Medium('b').Id);
        foreach (var digit in "ab")
        {
            await Store.SaveAsync(Medium(digit), Bytes(10), none);
            await Store.SaveRenditionAsync(Medium(digit).Id, "320.avif", Bytes(10), none);
            await Store.SaveRenditionAsync(Medium(digit).Id, "320.webp", Bytes(10), none);
        }
        await Store.DeleteRenditionsAsync(id, new HashSet<string> { "320.webp" }, none);
        await Store.DeleteRenditionsAsync(Medium('c').Id, new HashSet<string>(), none);
        Assert.Null(await Store.FindRenditionAsync(id, "320.avif", none));
        Assert.NotNull(await Store.FindRenditionAsync(id, "320.webp", none));
        Assert.NotNull(await Store.FindRenditionAsync(other, "320.avif", none));
        Assert.Equal(Medium('a'), await Store.FindAsync(id, none));
        Assert.Equal(Bytes(10), await Store.FindMasterAsync(id, none));
    }
}
