using Broadsheet.Newsroom.Mail.Outbox;
using Broadsheet.Stores.Documents;
using Broadsheet.Tests.EndToEnd.Hosted;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Mail;

/// <summary>Staff mail while the relay or the process fails.</summary>
public sealed class StaffOutboxTests(StaffMailSite site)
{
    private DocumentCollection<StaffMail> Outbox =>
        ((HostedProgram)site.Server).Services.GetRequiredService<DocumentCollection<StaffMail>>();

    [Theory]
    [InlineData("GREETING", ScriptedRelay.HangUp)]
    [InlineData("RCPT", "450 4.2.0 greylisted")]
    public async Task Mail_that_has_not_left_is_sent_once_after_a_restart(string step, string reply)
    {
        using var person = await RequestWithFaultAsync(step, reply);
        Assert.Matches("(?s)Waiting to be sent: 1.*another attempt", await person.GetPageAsync("/newsroom/mail"));
        await site.RestartAsync();
        site.Relay.Answer(step, null);
        await site.AdvanceAsync(TimeSpan.FromHours(2));
        var token = StaffMailSite.ReadToken(Assert.Single(site.Relay.ListTo(person.Email)));
        await person.GetPageAsync("/newsroom/reset-password?token=" + token);
        Assert.Empty(await Outbox.ScanAsync(default));
    }

    [Theory]
    [InlineData("END", ScriptedRelay.HangUp, "The connection broke", 1)]
    [InlineData("RCPT", "550 5.1.1 <ADDRESS> unknown", "550 5.1.1 (address) unknown", 0)]
    [InlineData("MAIL", "550 5.7.1 sender not verified", "sender not verified", 0)]
    public async Task Other_failures_are_shown_and_not_repeated(string step, string reply, string shown, int arrived)
    {
        using var person = await RequestWithFaultAsync(step, reply);
        site.Relay.Answer(step, null);
        await site.AdvanceAsync(TimeSpan.FromHours(2));
        Assert.Equal(arrived, site.Relay.ListTo(person.Email).Count);
        var page = await person.GetPageAsync("/newsroom/mail");
        Assert.Contains(shown, page);
        Assert.Contains("given up", page);
        Assert.Contains("Gave up a staff mail", site.Server.Output);
        Assert.DoesNotContain(person.Email, site.Server.Output);
    }

    [Fact]
    public async Task Mail_is_given_up_after_a_day()
    {
        using var person = await RequestWithFaultAsync("RCPT", "450 4.2.0 later");
        await site.AdvanceAsync(TimeSpan.FromHours(23));
        Assert.Equal(2, Assert.Single(await Outbox.ScanAsync(default)).Failures);
        site.Relay.Answer("RCPT", null);
        await site.AdvanceAsync(TimeSpan.FromHours(1));
        Assert.Empty(site.Relay.ListTo(person.Email));
        Assert.Matches("(?s)Nothing is waiting.*given up", await person.GetPageAsync("/newsroom/mail"));
    }

    [Fact]
    public async Task Mail_is_claimed_before_it_leaves_and_not_repeated_after_a_crash()
    {
        using var person = await NewsroomClient.CreateAsync(site, "administrator");
        StaffMail? onDisk = null;
        site.Relay.Reply = async (step, _) =>
        {
            onDisk = step == "END" ? (await Outbox.ScanAsync(default)).Single() : onDisk;
            return null;
        };
        await site.RequestResetAsync(person);
        await site.SettleAsync();

        // A process that died during the transfer would have left this record.
        await Outbox.SetAsync(onDisk!, default);
        await site.SettleAsync();
        Assert.Single(await Outbox.ScanAsync(default));
        await site.AdvanceAsync(TimeSpan.FromHours(1));
        Assert.Single(site.Relay.ListTo(person.Email));
        Assert.Matches("(?s)Nothing is waiting.*process stopped", await person.GetPageAsync("/newsroom/mail"));
    }

    private async Task<NewsroomClient> RequestWithFaultAsync(string step, string reply)
    {
        var person = await NewsroomClient.CreateAsync(site, "administrator");
        site.Relay.Answer(step, reply.Replace("ADDRESS", person.Email));
        await site.RequestResetAsync(person);
        await site.SettleAsync();
        return person;
    }
}
