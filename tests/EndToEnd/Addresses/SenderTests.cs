using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Senders;
using Broadsheet.Tests.EndToEnd.Backups;
using Broadsheet.Tests.EndToEnd.Hosted;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Newsletters;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Social;
using Microsoft.Extensions.DependencyInjection;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Addresses;

/// <summary>Walks the declared senders. A new one needs a counter here, and something to send.</summary>
[Trait("level", "all")]
public sealed class SenderTests
{
    private int deletions;

    [Fact]
    public async Task A_copy_taken_during_a_sending_changes_nothing_outside_and_a_move_releases_every_sender()
    {
        await using var s3 = await S3Server.StartAsync();
        await using var bucket = await s3.StartProxyAsync(request =>
            Task.FromResult(request.Method != "DELETE" || Interlocked.Increment(ref deletions) > 0)
        );
        await using var world = await OutsideWorld.StartAsync();
        await using var device = await TestDevice.StartAsync();
        await using var site = new MemberSite();
        var backups = Directory.CreateDirectory(Path.Combine(site.Folder, "backups"));
        site.Settings["ConnectionStrings__S3"] =
            $"s3://{S3Server.KeyId}:{s3.Secret}@{S3Server.Bucket}/site?endpoint=http://127.0.0.1:{bucket.Port}";
        site.Settings["Backup__Target"] = backups.FullName;
        site.Settings["Backup__Schedule"] = "*/10 * * * *";
        await StartAsync(site, world);
        await using var social = await TestAccount.StartAsync(site, "Mastodon", "Breaking");
        using var letter = await TestNewsletter.CreateAsync(site);
        using var member = await TestMember.CreateAsync(site, site.Relay);
        await member.Browser.SendFormAsync("/_account/push", [.. device.ListFields(), ("breaking", "true")]);
        var recording = (await UploadRecordingAsync(site))["id"];
        var story = await StopDuringSendingAsync(site, letter);
        var counters = new Dictionary<string, Func<long>>
        {
            ["agencies"] = () => world.Count("wireq"),
            ["backups"] = () => backups.EnumerateFiles("*", SearchOption.AllDirectories).Count(),
            ["bucket"] = () => deletions,
            ["cdn"] = () => world.Count("cdn"),
            ["hubs"] = () => world.Count("hub"),
            ["mail"] = () => site.Relay.Messages.Count,
            ["push"] = () => device.Requests.Count,
            ["social"] = () => social.Network.Posts.Count,
            ["stripe"] = () => site.Stripe.Writes,
            ["webhooks"] = () => world.Count("partner") + world.Count("ping"),
        };
        var before = counters.ToDictionary(counter => counter.Key, counter => counter.Value());

        await site.RestartAtAsync("staging");
        await letter.PublishAsync(new { urgency = 1 });
        await SendAsync(site, $"DELETE /api/recordings/{recording}");
        await member.Browser.SendFormAsync("/_account/sign-in", ("email", member.Email));
        await member.Browser.SendFormAsync("/_account/join", ("tier", MemberSite.Tier), ("interval", "month"));
        await site.AdvanceAsync(TimeSpan.FromMinutes(11));

        var services = ((HostedProgram)site.Server).Services;
        var senders = services.GetServices<Sender>().ToList();
        Assert.Equal(counters.Keys.Order(), senders.Select(sender => sender.Name).Distinct().Order());
        Assert.Empty(
            senders.SelectMany(sender => sender.Jobs).Except(services.GetServices<Job>().Select(job => job.ToString()))
        );
        Assert.Empty(ListChanged());

        await SendAsync(site, "POST /api/site/address/moved");
        await site.AdvanceAsync(TimeSpan.FromMinutes(2));
        await member.CheckOutAsync();
        foreach (var name in counters.Keys)
            await Poll.UntilAsync("a request of " + name, () => Task.FromResult(ListChanged().Contains(name)));
        Assert.All(Enumerable.Range(0, 8), reader =>
            Assert.Contains(story.Marker, Assert.Single(site.Relay.ListTo(letter.GetAddress(reader))).Subject)
        );

        IEnumerable<string> ListChanged() => counters.Keys.Where(name => counters[name]() != before[name]);
    }

    private static async Task StartAsync(MemberSite site, OutsideWorld world)
    {
        site.UseDomain("real");
        site.Settings["Audience__AllowedNetworks__0"] = "127.0.0.1/32";
        site.Settings["Cdn__PurgeAddress"] = world.Url + "/cdn";
        site.Settings["Syndication__Hub"] = world.Url + "/ping";
        site.Settings["Site__Notifications"] = "true";
        await site.InitializeAsync();
        await MemberSite.AddOffersAsync(site);
        await SendAsync(site, "POST /api/webhooks", new { address = world.Url + "/partner" });
        await SendAsync(
            site,
            "POST /api/sources",
            new { policy = TestSite.AgencyPolicy, address = world.Url + "/feed" }
        );
        await SendAsync(
            site,
            "POST /api/sources",
            new { policy = TestSite.AgencyPolicy, address = world.Url + "/wireq/key/entries.json" }
        );
    }

    // The relay takes three of eight mails, and then asks for a pause.
    private static async Task<TestStory> StopDuringSendingAsync(MemberSite site, TestNewsletter letter)
    {
        await letter.AddReadersAsync(8);
        var count = 0;
        site.Relay.Reply = (step, _) =>
            Task.FromResult(step == "MAIL" && Interlocked.Increment(ref count) > 3 ? "421 4.3.2 busy" : null);
        var story = await letter.SendAsync();
        await site.Server.StopAsync();
        Assert.Equal(3, site.Relay.Messages.Count(mail => mail.Subject!.Contains(story.Marker)));
        site.Relay.Answer("", null);
        return story;
    }
}
