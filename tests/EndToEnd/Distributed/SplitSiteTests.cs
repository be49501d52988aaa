using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Mail;
using Broadsheet.Tests.EndToEnd.Newsletters;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <summary>A process that lacks one setting is healthy by itself, and <c>doctor</c> names it all the same.</summary>
[Trait("level", "all")]
public sealed class SplitSiteTests
{
    [Fact]
    public async Task Doctor_names_a_service_without_the_broker_and_one_without_the_database()
    {
        await using var site = new DistributedSite { NewsroomProcesses = 1, HostedServices = ["storage", "rendering"] };
        await site.InitializeAsync();
        Assert.DoesNotContain("split", (await CommandLine.RunAsync(site, "doctor")).Output);

        await Task.WhenAll(site["search"].StopAsync(), site["newsroom"].StopAsync());
        await Task.WhenAll(
            site.AddInstance("search", "ConnectionStrings__RabbitMQ", "").StartAsync(),
            site.AddInstance("newsroom", "ConnectionStrings__MongoDB", "").StartAsync()
        );

        var (exitCode, output) = await CommandLine.RunAsync(site, "doctor");
        Assert.Equal(1, exitCode);
        Assert.Contains("search uses the bus memory", output);
        Assert.Contains("newsroom uses the database sqlite", output);
    }

    [Fact]
    public async Task Doctor_and_the_mail_page_name_an_Audience_without_the_relay()
    {
        using var relay = new ScriptedRelay();
        await using var site = new DistributedSite
        {
            NewsroomProcesses = 1,
            AudienceProcesses = 1,
            HostedServices = ["storage", "rendering", "search"],
            Settings = { ["ConnectionStrings__Smtp"] = relay.Connection },
        };
        await site.InitializeAsync();
        using var desk = await NewsroomClient.CreateAsync(site, "administrator");
        Assert.DoesNotContain("Only one of", await desk.GetPageAsync("/newsroom/mail"));

        await site["audience"].StopAsync();
        await site.AddInstance("audience", "ConnectionStrings__Smtp", "").StartAsync();

        await Doctor.AssertSaysAsync(site, "audience saves mail as files", "the same ConnectionStrings__Smtp");
        Assert.Contains("Only one of", await desk.GetPageAsync("/newsroom/mail"));

        // A test mail to staff is then in Audience's folder, where their erasure must find it.
        using var letter = await TestNewsletter.CreateAsync(site);
        var story = await letter.PublishAsync();
        await site.ExpectAsync("a test mail", async () => await letter.OrderAsync(story, ("test", "true")) == 200);
        Assert.Single(Directory.GetFiles(site.Folder, "*.eml", SearchOption.AllDirectories));
        await ApiCall.SendAsync(site, $"POST /api/people/{letter.Desk.Id}/disable");
        await ApiCall.SendAsync(site, $"DELETE /api/people/{letter.Desk.Id}");
        Assert.Empty(Directory.GetFiles(site.Folder, "*.eml", SearchOption.AllDirectories));
    }
}
