using System.Net;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Senders;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Hosted;
using Broadsheet.Tests.EndToEnd.Newsletters;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Social;
using MassTransit;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Corrections;

/// <summary>Retracts one story and corrects another's headline, then reads all that the site puts out.</summary>
public sealed partial class RetractionTests(MailSite site) : MailTestBase(site), IClassFixture<MailSite>
{
    private const string Claim = "Councillor Voss arrested";
    private const string Superseded = "It is Harker";
    private const string Reason = "Nobody was detained.";

    // They send no words of an article.
    private static readonly string[] WordlessSenders = ["agencies", "backups", "bucket", "cdn", "hubs", "stripe"];

    // Earlier versions and the log of the desk's work are meant to keep old words. So is a slot, for its editor.
    private static readonly string[] History = ["/versions", "/api/audit", "/api/site/fronts/home"];

    private IServiceProvider Services => ((HostedProgram)Site.Server).Services;

    [Fact]
    public async Task No_output_has_a_retracted_headline_without_its_mark_or_a_superseded_one()
    {
        await ApiCall.SendAsync(Site, "PATCH /api/site/settings", new { notifications = true });
        await ApiCall.SendAsync(Site, "PATCH /api/comments/settings", new { enabled = true });
        var later = Site.Now.AddHours(3);
        await ReplaceNewsletterAsync(new { digest = "Daily", hour = later.Hour });
        await Letter.AddReadersAsync("reader");
        await using var device = await TestDevice.StartAsync();
        await Visitor.SendFormAsync("/_account/push", [.. device.ListFields(), ("breaking", "true")]);
        await using var telegram = await TestAccount.StartAsync(Site, "Telegram");
        await using var mastodon = await TestAccount.StartAsync(Site, "Mastodon");
        await using var bluesky = await TestAccount.StartAsync(Site, "Bluesky");
        var hooks = new List<string>();
        await using var partner = await LocalWebServer.StartAsync(async context =>
            hooks.Add(await new StreamReader(context.Request.Body).ReadToEndAsync())
        );
        await ApiCall.SendAsync(Site, "POST /api/webhooks", new { address = $"http://127.0.0.1:{partner.Port}/" });
        await Site.AdvanceAsync(TimeSpan.FromMinutes(1));
        var (retracted, corrected, other) = await PublishAsync();
        foreach (var promoter in new[] { "/", "/most-read", "/missing", await Site.WaitForPathAsync(other.Id) })
            Assert.True((await ReadAsync(promoter)).Contains(Claim), promoter);
        var earlierMails = Mails.Count;
        var earlierAlerts = device.Requests.Count;

        hooks.Clear();
        await retracted.SendAsync("POST /notes", new { kind = "Retraction", text = Reason });
        await corrected.SendAsync("PATCH", new { headline = "Quist wins" });
        await corrected.SendAsync("POST /notes", new { kind = "Correction", text = "We named the wrong winner." });
        await Site.SettleAsync();
        await Letter.Desk.SubmitAsync($"/newsroom/articles/{retracted.Id}/send-correction");
        await Site.AdvancePastAsync(new DateTimeOffset(later.Date.AddHours(later.Hour), TimeSpan.Zero).AddMinutes(1));

        var sent = new Dictionary<string, IEnumerable<string>>
        {
            ["mail"] = Mails.Skip(earlierMails).Select(mail => $"{mail.Subject} {mail.TextBody} {mail.HtmlBody}"),
            ["push"] = device.Notifications.Skip(earlierAlerts).Select(alert => alert.ToJsonString()),
            ["webhooks"] = hooks,
            ["social"] = new[] { telegram, mastodon, bluesky }
                .SelectMany(account => account.Network.List(retracted.Id).Concat(account.Network.List(corrected.Id)))
                .Select(post => $"{post.Text} {post.Record}"),
        };
        var declared = Services.GetServices<Sender>().Select(sender => sender.Name).Except(WordlessSenders);
        Assert.Equal(declared.Order(), sent.Keys.Order());
        var faults = new List<string>();
        foreach (var (sender, messages) in sent)
        {
            Assert.Contains(messages, message => message.Contains(Claim));
            faults.AddRange(messages.SelectMany(message => FindFaults(sender, message, sender == "webhooks")));
        }
        Assert.DoesNotContain(Claim, Assert.Single(Mails, mail => mail.TextBody!.Contains("Quist wins")).TextBody);

        var crawler = new SiteCrawler(Site);
        string[] ids = [retracted.Id, corrected.Id, "home"];
        foreach (var (url, json) in await crawler.ReadApiAsync(ids, "/api/search?q=council"))
            if (!History.Any(url.Contains))
                faults.AddRange(FindFaults(url, json, hasFields: true));
        var path = await Site.WaitForPathAsync(retracted.Id);
        string[] agency = ["/feed.ninjs.json", "/feed.newsml.xml", path + ".ninjs.json", path + ".newsml.xml"];
        foreach (var theme in new[] { "broadsheet", "journal", "channel" })
        {
            Assert.Equal(200, (await ApiCall.SendAsync(Site, "PATCH /api/site/settings", new { theme })).Status);
            await Site.SettleAsync();
            var pages = await crawler.CrawlAsync(ids, [.. agency, "/search?q=council", "/most-read", "/missing"]);
            faults.AddRange(
                pages.SelectMany(page => FindFaults($"{theme} {page.Key}", page.Value, agency.Contains(page.Key)))
            );
            Assert.InRange(pages.Count(page => page.Value.Contains(Claim)), 25, int.MaxValue);
            foreach (var promoter in new[] { "/", "/most-read", "/missing", await Site.WaitForPathAsync(other.Id) })
                Assert.DoesNotContain(Claim, pages[promoter]);
            var story = pages[path][pages[path].IndexOf("<h1", StringComparison.Ordinal)..];
            Assert.InRange(
                story.IndexOf(Reason, StringComparison.Ordinal),
                0,
                story.IndexOf("The council met", StringComparison.Ordinal)
            );
        }
        Assert.True(faults is [], string.Join('\n', faults));
    }

    // Programs get the headline as it is, with the state in a field.
    private static IEnumerable<string> FindFaults(string place, string content, bool hasFields)
    {
        var text = Mark().Replace(WebUtility.HtmlDecode(content).Replace("%20", " ").Replace("%3A", ":"), "");
        if (text.Contains(Superseded))
            yield return $"{place} has the superseded headline.";
        var hasState = hasFields && (text.Contains("\"isRetracted\":true") || text.Contains(Reason));
        if (!hasState && text.Replace("Retraction: " + Claim, "").Contains(Claim))
            yield return $"{place} lacks the mark.";
    }

    private async Task<string> ReadAsync(string url)
    {
        using var response = await Site.Reader.GetAsync(url);
        return await response.Content.ReadAsStringAsync();
    }

    // Enough stories for a full front, all much read and alike, so that each is related to the others.
    private async Task<(TestStory Retracted, TestStory Corrected, TestStory Other)> PublishAsync()
    {
        var stories = new List<TestStory>();
        for (var number = 0; number < 15; number++)
            stories.Add(
                await Letter.PublishAsync(new { headline = $"Council story {number}", topics = "Voss".Split() })
            );
        var corrected = await Letter.PublishAsync(new { headline = Superseded });
        var retracted = await Letter.SendAsync(
            new
            {
                headline = Claim,
                metaTitle = Claim + " at dawn",
                body = "<p>The council met.</p>",
                urgency = 1,
                topics = "Voss".Split(),
                bylines = "Desk".Split(),
                videos = new[] { new { address = "https://video.example/quay.mp4", duration = 60 } },
                audio = new[] { new { address = "https://audio.example/quay.mp3" } },
            }
        );
        var front = new TestFront(Site, "home");
        await front.SendAsync("GET");
        await front.LaunchAsync(new { }, new { articleId = corrected.Id, headline = Superseded + " again" });
        var reads = stories.Take(6).Append(corrected).Append(retracted).Index();
        await Services
            .GetRequiredService<IBus>()
            .Publish(
                new ArticlesRead
                {
                    Gateway = "test",
                    Requests = reads.ToDictionary(read => read.Item.Id, read => 100 + read.Index),
                    CountedAt = Site.Now,
                }
            );
        await Site.SettleAsync();
        // The page of an earlier story may be cached from before all this.
        return (retracted, corrected, await Letter.PublishAsync());
    }

    [GeneratedRegex("</?mark>")]
    private static partial Regex Mark();
}
