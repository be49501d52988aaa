using Broadsheet.Audience.Sendings;
using Broadsheet.Mail;
using Xunit;

namespace Broadsheet.Tests.Unit.Audience;

/// <summary>Replies of Gmail, Microsoft, Yahoo, Postfix and Exim, in that order, and then some mixed ones.</summary>
public sealed class BounceVerdictTests
{
    private static readonly DomainTally Working = new(20, 1);

    [Theory]
    [InlineData("550-5.1.1 The email account that you tried to reach does not exist. Please try double-checking")]
    [InlineData("553 5.1.2 We weren't able to find the recipient domain.")]
    [InlineData("550 5.1.10 RESOLVER.ADR.RecipientNotFound; Recipient not found by SMTP address lookup")]
    [InlineData("550 5.1.351 Remote server returned unknown recipient or mailbox unavailable")]
    [InlineData("550 5.1.1 <a@b.example>: Recipient address rejected: User unknown in relay recipient table")]
    [InlineData("5.0.0 smtp; 550-5.1.1 The account does not exist")]
    [InlineData("550 5.1.1 <spam.block@b.example> unknown at mx.spamfilter.example [10.5.7.1]")]
    [InlineData("550 5.1.1 Postfach unbekannt")]
    [InlineData("5.1.1 smtp; 550 No such user")]
    [InlineData("5.1.1")]
    public void A_code_for_an_unknown_address_counts_at_once_unless_most_readers_get_it(string reply)
    {
        Assert.Equal(BounceVerdict.Dead, Judge(reply, new(0, 1)));
        Assert.Equal(BounceVerdict.Blameless, Judge(reply, new(4, 5, reply)));
        Assert.Equal(BounceVerdict.Blameless, Judge(reply, new(0, 3, reply)));
    }

    [Theory]
    [InlineData("554 delivery error: dd This user doesn't have a yahoo.com account (a@yahoo.com) [0]")]
    [InlineData("552 1 Requested mail action aborted, mailbox not found")]
    [InlineData("550 Unrouteable address")]
    [InlineData("550 unknown user")]
    [InlineData("5.0.0 smtp; 554 no such account")]
    [InlineData("5.4.4 Host or domain name not found. Name service error for name=b.example type=A")]
    public void Words_for_an_unknown_address_count_at_once_only_if_the_provider_agrees(string reply)
    {
        Assert.Equal(BounceVerdict.Suspect, Judge(reply, new(0, 1)));
        Assert.Equal(BounceVerdict.Dead, Judge(reply, new(0, 1), isHard: true));
    }

    [Theory]
    [InlineData("550 5.2.1 The email account that you tried to reach is inactive.")]
    [InlineData("550 5.5.0 Requested action not taken: mailbox unavailable (S2017062302).")]
    [InlineData("550 5.4.1 Recipient address rejected: Access denied. AS(201806281)")]
    [InlineData("554 30 Sorry, your message to a@yahoo.com cannot be delivered. This mailbox is disabled.")]
    [InlineData("550 5.7.1 No such user!")]
    public void An_unavailable_mailbox_counts_only_if_its_domain_takes_other_mail(string reply)
    {
        Assert.Equal(BounceVerdict.Suspect, Judge(reply, Working));
        Assert.Equal(BounceVerdict.Blameless, Judge(reply, new(0, 1)));
    }

    [Theory]
    [InlineData("550 5.2.1 The user you are trying to contact is receiving mail at a rate that prevents")]
    [InlineData("552 5.2.2 The recipient's inbox is out of storage space and inactive.")]
    [InlineData("550 5.7.26 This email has been blocked because the sender is unauthenticated.")]
    [InlineData("550 5.7.606 Access denied, banned sending IP [192.0.2.1]")]
    [InlineData("550 5.1.8 Access denied, bad outbound sender")]
    [InlineData("550 5.2.121 Recipient's per hour message receive limit from specific sender exceeded")]
    [InlineData("550 SC-001 Mail rejected by Outlook.com for policy reasons.")]
    [InlineData("553 5.7.2 [TSS09] All messages from 192.0.2.1 will be permanently deferred")]
    [InlineData("554 Message not allowed - [PH01] Email not accepted for policy reasons.")]
    [InlineData("550 5.1.0 <a@b.example>: Sender address rejected: User unknown in local recipient table")]
    [InlineData("450 4.1.1 <a@b.example>: Recipient address rejected: unverified address")]
    [InlineData("554 5.7.1 Service unavailable; Client host [192.0.2.1] blocked using zen.spamhaus.org")]
    [InlineData("550-Verification failed for <a@b.example> 550-Unrouteable address 550 Sender verify failed")]
    [InlineData("550 Administrative prohibition")]
    [InlineData("550 relay not permitted")]
    [InlineData("554 Your server is on our block list")]
    [InlineData("5.1.1 smtp; 550 5.7.1 Access denied")]
    [InlineData("5.1.0 - Unknown address error 550-'5.2.2 No room'")]
    [InlineData("550 your host 5.1.1.20 is listed")]
    [InlineData("554 Zustellung verweigert")]
    [InlineData("552 5.1.1 Postfach voll")]
    [InlineData("5.1.1 smtp; 553 Relaying disallowed")]
    [InlineData("550 5.7.1 Mailbox unavailable")]
    [InlineData("550 5.1.0 192.0.2.7 is listed at list.example.org")]
    [InlineData("550 5.1.0 <desk@paper.example> address rejected")]
    [InlineData("550 5.1.0 Connection is not authorized")]
    [InlineData("550 5.1.0 Absender abgelehnt")]
    public void Another_cause_or_none_never_counts_whatever_the_provider_calls_it(string reply)
    {
        Assert.Equal(BounceVerdict.Blameless, Judge(reply, Working));
        Assert.Equal(BounceVerdict.Blameless, Judge(reply, Working, isHard: true));
    }

    [Theory]
    [InlineData("550 5.1.0 This address is rejected", "550 5.1.0 This sender address is rejected")]
    [InlineData("5.1.6 smtp; 551 Not a customer of ours", "5.1.6 smtp; 551 Your IP is not a customer of ours")]
    [InlineData("550 5.4.4 That domain is invalid", "550 5.4.4 Your domain is invalid")]
    public void A_code_that_points_at_the_address_is_suspect_but_a_block_worded_alike_is_not(string dead, string block)
    {
        Assert.Equal(BounceVerdict.Suspect, Judge(dead, Working));
        Assert.Equal(BounceVerdict.Suspect, Judge(dead, Working, isHard: true));

        Assert.Equal(BounceVerdict.Blameless, Judge(block, Working, isHard: true));
        // A provider that blocks the site in the very same words refuses its other readers too, if it has any.
        Assert.All([new DomainTally(0, 1), new(0, 2, dead), new(1, 2, dead), new(20, 30, dead)], domain =>
            Assert.Equal(BounceVerdict.Blameless, Judge(dead, domain, isHard: true))
        );
    }

    private static BounceVerdict Judge(string reply, DomainTally domain, bool isHard = false) =>
        new Bounce(SmtpReply.HideAddresses(reply), isHard).Judge(domain);
}
