using Broadsheet.Mail;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Mail;

/// <summary>The mail library against a relay in the test process, without a site.</summary>
public sealed class MailerTests : IDisposable
{
    private static readonly OutgoingMail Letter = new("ada@example.org", "Hello", "Text") { IsEssential = true };

    private readonly ScriptedRelay relay = new();
    private readonly CancellationTokenSource limit = new(TestSite.DefaultTimeout);

    public void Dispose()
    {
        relay.Dispose();
        limit.Dispose();
    }

    [Fact]
    public async Task Line_breaks_in_the_subject_and_the_site_name_stay_text()
    {
        var mailer = TestMailer.Create(relay.Connection, "Post\r\nReply-To: eve@example.org");
        await mailer.SendAsync(Letter with { Subject = "One\r\nBcc: eve@example.org\n\nTwo\u2028سه" }, limit.Token);
        var mail = Assert.Single(relay.Messages);
        Assert.Equal("One Bcc: eve@example.org  Two سه", mail.Subject);
        Assert.Equal("Post Reply-To: eve@example.org", Assert.Single(mail.From).Name);
        Assert.Empty(mail.Bcc.Concat(mail.ReplyTo));
        Assert.Equal("Text", mail.TextBody!.Trim());
    }

    [Fact]
    public async Task Optional_mail_to_a_reader_does_not_leave_without_a_way_to_unsubscribe()
    {
        var mailer = TestMailer.Create(relay.Connection, "Post");

        await Assert.ThrowsAsync<ArgumentException>(() =>
            mailer.SendAsync(Letter with { IsEssential = false }, limit.Token)
        );

        Assert.Empty(relay.Messages);
    }

    [Theory]
    [InlineData("GREETING", ScriptedRelay.HangUp, MailOutcome.Unreachable)]
    [InlineData("GREETING", "421 4.3.2 busy", MailOutcome.Unreachable)]
    [InlineData("GREETING", "554 5.7.1 not you", MailOutcome.Rejected)]
    [InlineData("MAIL", ScriptedRelay.HangUp, MailOutcome.Unreachable)]
    [InlineData("RCPT", ScriptedRelay.HangUp, MailOutcome.Unreachable)]
    [InlineData("RCPT", "450 4.2.0 greylisted", MailOutcome.Deferred)]
    [InlineData("RCPT", "550 5.1.1 <ada@example.org> unknown", MailOutcome.BadAddress)]
    [InlineData("END", "451 4.3.0 disk full", MailOutcome.Deferred)]
    [InlineData("END", ScriptedRelay.HangUp, MailOutcome.Unknown)]
    public async Task A_failure_says_whether_the_message_may_have_left_and_the_next_one_is_sent(
        string step,
        string reply,
        MailOutcome outcome
    )
    {
        await using var connection = TestMailer.Create(relay.Connection).CreateConnection();
        relay.Answer(step, reply);
        var result = await connection.SendAsync(Letter, limit.Token);
        Assert.Equal(outcome, result.Outcome);
        Assert.DoesNotContain("ada", result.Reason);
        Assert.Equal(outcome == MailOutcome.Unknown ? 1 : 0, relay.Messages.Count);

        relay.Answer(step, null);
        var next = await connection.SendAsync(Letter with { To = "bo@example.org" }, limit.Token);
        Assert.Equal(MailOutcome.Accepted, next.Outcome);
        Assert.Single(relay.ListTo("bo@example.org"));
    }

    [Theory]
    [InlineData("jörg@example.org", true, MailOutcome.Accepted)]
    [InlineData("иван@пример.example", true, MailOutcome.Accepted)]
    [InlineData("иван+news@example.org", true, MailOutcome.Accepted)]
    [InlineData("田中.taro@example.org", true, MailOutcome.Accepted)]
    [InlineData("jo\u0308rg@example.org", true, MailOutcome.Accepted)]
    [InlineData("ada@bücher.example", false, MailOutcome.Accepted)]
    [InlineData("jörg@example.org", false, MailOutcome.Refused)]
    [InlineData("ada\u200B@example.org", true, MailOutcome.Refused)]
    [InlineData("ada\uFFFE@example.org", true, MailOutcome.Refused)]
    public async Task An_international_address_is_sent_to_or_refused_and_the_next_message_is_sent(
        string address,
        bool isRelayInternational,
        MailOutcome outcome
    )
    {
        relay.IsInternational = isRelayInternational;
        await using var connection = TestMailer.Create(relay.Connection).CreateConnection();

        var result = await connection.SendAsync(Letter with { To = address }, limit.Token);
        await connection.SendAsync(Letter, limit.Token);

        Assert.Equal(outcome, result.Outcome);
        Assert.Equal(outcome == MailOutcome.Accepted ? 2 : 1, relay.Messages.Count);
    }

    [Fact]
    public async Task A_closed_port_is_unreachable()
    {
        var mailer = TestMailer.Create($"smtp://127.0.0.1:{LoopbackPorts.Reserve()}?tls=off");
        Assert.Equal(MailOutcome.Unreachable, (await mailer.SendAsync(Letter, limit.Token)).Outcome);
    }

    [Theory]
    [InlineData("RCPT", MailOutcome.Unreachable)]
    [InlineData("END", MailOutcome.Unknown)]
    public async Task A_cancellation_is_unknown_only_once_the_message_is_on_its_way(string step, MailOutcome outcome)
    {
        var silence = new TaskCompletionSource<string?>();
        relay.Reply = async (at, _) =>
        {
            if (at != step)
                return null;
            await limit.CancelAsync();
            return await silence.Task.WaitAsync(TestSite.DefaultTimeout);
        };
        Assert.Equal(outcome, (await TestMailer.Create(relay.Connection).SendAsync(Letter, limit.Token)).Outcome);
        silence.SetResult(ScriptedRelay.HangUp);
    }

    [Fact]
    public async Task A_relay_without_TLS_gets_nothing_unless_that_is_allowed()
    {
        var mailer = TestMailer.Create(relay.Connection.Replace("?tls=off", ""));
        Assert.Equal(MailOutcome.Rejected, (await mailer.SendAsync(Letter, limit.Token)).Outcome);
        Assert.Empty(relay.Messages);
    }

    [Fact]
    public async Task Newsletters_have_their_own_relay_and_headers()
    {
        using var bulkRelay = new ScriptedRelay();
        var mailer = TestMailer.Create(relay.Connection, bulkRelay: bulkRelay.Connection);
        await using var bulk = mailer.CreateConnection(isBulk: true);

        await mailer.SendAsync(Letter, limit.Token);
        await bulk.SendAsync(Letter, limit.Token);

        Assert.Null(Assert.Single(relay.Messages).Headers["X-PM-Message-Stream"]);
        Assert.Equal("broadcast", Assert.Single(bulkRelay.Messages).Headers["X-PM-Message-Stream"]);
    }
}
