using Broadsheet.Clients.Storage;
using Broadsheet.Content.Pictures;
using Broadsheet.Contracts;
using Broadsheet.Fetching;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site.Pictures;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Xunit;

namespace Broadsheet.Tests.Unit.Pictures;

/// <summary>An animation meets the still that an earlier release made of it.</summary>
public sealed class AnimationUpgradeTests : IDisposable
{
    private readonly byte[] gif = SamplePictures.AnimatedGif();
    private readonly PictureNetwork network = new();
    private readonly SiteRecords records = new();
    private readonly MediaClient storage;
    private readonly PictureImporter importer;

    public AnimationUpgradeTests()
    {
        var time = TimeProvider.System;
        storage = new(network, time);
        importer = new(
            new Fetcher(network, new FetchOptions(), time),
            storage,
            notes: null!,
            Options.Create(new PictureOptions()),
            time,
            NullLogger<PictureImporter>.Instance,
            new PictureRules(records, time)
        );
    }

    public void Dispose() => importer.Dispose();

    [Fact]
    public async Task A_second_upload_gets_the_motion_and_a_feed_keeps_the_still()
    {
        var still = await StoreStillAsync(gif);
        var uploaded = (await importer.ImportAsync(gif, null, default)).Value!;
        Assert.True(uploaded.IsAnimated);
        Assert.NotEqual(still.Id, uploaded.Id);
        Assert.Equal(uploaded, (await importer.ImportAsync(gif, null, default)).Value);

        network.Serve("/map.gif", gif);
        var fetched = await importer.ImportAsync("https://source.example/map.gif", null, new Source { Name = "Wire" });
        Assert.Equal(still, fetched.Medium);
    }

    [Fact]
    public async Task A_second_upload_reports_what_the_first_left_out()
    {
        var file = PictureFiles.Read("animated.png");
        await StoreStillAsync(file);
        Assert.Equal([new(OmissionKind.Animation)], (await importer.ImportAsync(file, null, default)).Value!.Omissions);
    }

    [Fact]
    public async Task A_second_upload_does_not_escape_the_end_of_a_right()
    {
        var still = await StoreStillAsync(gif);
        records.Apply([
            new SiteRecord
            {
                Kind = SiteRecordKinds.Picture,
                Key = still.Id,
                Stamp = 1,
                Json = """{"rightsEnd":"2020-01-01T00:00:00Z"}""",
            },
        ]);
        Assert.Equal(still.Id, (await importer.ImportAsync(gif, null, default)).Value!.Id);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_kill_of_either_id_rejects_the_file(bool isStillKilled)
    {
        var id = ImageNormalizer.GetId(gif, null);
        network.KilledId = isStillKilled ? id : ImageNormalizer.GetAnimationId(id);
        Assert.Equal(410, (await importer.ImportAsync(gif, null, default)).Problem?.Status);
    }

    [Fact]
    public async Task An_older_Storage_gets_a_still_and_the_sender_a_notice()
    {
        network.RejectsAnimations = true;
        var medium = (await importer.ImportAsync(gif, null, default)).Value!;
        Assert.Equal([new(OmissionKind.Animation)], medium.Omissions);
        Assert.Equal([medium.Id], network.StoredMedia.Keys);
    }

    private async Task<Medium> StoreStillAsync(byte[] file)
    {
        var still = ImageNormalizer.CreateStill(file, null).Value!;
        await storage.SaveAsync(still.Medium, still.Master, default);
        return still.Medium;
    }
}
