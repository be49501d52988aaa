using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Newsletters;

/// <summary>Bounces and complaints in the formats that Amazon SES, Postmark and Mailgun document.</summary>
public sealed class ProviderWebhookTests(MailSite site) : MailTestBase(site)
{
    [Theory]
    [InlineData("ses", "'bounce':{'bounceType':'Permanent','bouncedRecipients':[{'emailAddress':'ADA'}]}", ",Bounce,")]
    [InlineData("ses", "'bounce':{'bounceType':'Transient','bouncedRecipients':[{'emailAddress':'ADA'}]}", ",true,")]
    [InlineData("ses", "'complaint':{'complainedRecipients':[{'emailAddress':'Ada <ADA>'}]}", ",Complaint,")]
    [InlineData("postmark", "'RecordType':'Bounce','Type':'HardBounce','Email':'ADA'", ",Bounce,")]
    [InlineData("postmark", "'Type':'HardBounce','Email':'ADA','Details':'smtp;550 5.7.1 Sender blocked'", ",true,")]
    [InlineData("postmark", "'RecordType':'Bounce','Type':'AutoResponder','Email':'ADA'", ",true,")]
    [InlineData("postmark", "'RecordType':'SpamComplaint','Type':'SpamComplaint','Email':'ADA'", ",Complaint,")]
    [InlineData(
        "postmark",
        "'SuppressSending':true,'SuppressionReason':'ManualSuppression','Recipient':'ADA'",
        ",false,,,"
    )]
    [InlineData("mailgun", "'event':'failed','severity':'permanent','reason':'bounce','recipient':'ADA'", ",Bounce,")]
    [InlineData("mailgun", "'event':'failed','severity':'temporary','reason':'generic','recipient':'ADA'", ",true,")]
    [InlineData("mailgun", "'event':'complained','recipient':'ADA'", ",Complaint,")]
    public async Task An_event_counts_only_with_the_secret(string provider, string fields, string expected)
    {
        await Letter.AddReadersAsync("ada");
        var rejected = await PostAsync(provider, fields, "a wrong secret");
        Assert.Equal((401, provider != "mailgun"), (rejected.Status, rejected.Headers.Contains("Basic realm")));
        Assert.Contains(",true,", await Letter.FindReaderAsync("ada"));

        Assert.Equal(200, (await PostAsync(provider, fields)).Status);
        Assert.Contains(expected, await Letter.FindReaderAsync("ada"));
    }

    [Fact]
    public async Task A_bounce_can_be_undone_for_its_sending_and_does_not_count_when_it_is_repeated()
    {
        await Letter.AddReadersAsync("ada");
        var story = await Letter.SendAsync();
        var bounce = $"'Type':'HardBounce','Email':'ADA','BouncedAt':'{Site.Now:O}'";
        Assert.Equal("true", (await PostAsync("postmark", bounce))["isSuppressed"]);
        Site.SkipTime(TimeSpan.FromMinutes(1));
        await Letter.ActAsync(story, "UndoSuppressions");

        Assert.Equal("false", (await PostAsync("postmark", bounce))["isSuppressed"]);
    }

    [Fact]
    public async Task A_signature_of_Mailgun_counts_once_and_only_for_a_day()
    {
        var now = Site.Now;
        Assert.Equal(200, (await PostAsync("mailgun", "'event':'delivered'", time: now)).Status);
        Assert.Equal(406, (await PostAsync("mailgun", "'event':'complained','recipient':'ADA'", time: now)).Status);
        Assert.Equal(401, (await PostAsync("mailgun", "'event':'delivered'", time: now.AddDays(-2))).Status);
    }

    [Theory]
    [InlineData("https://sns.eu-west-1.amazonaws.com/?Token=one", true)]
    [InlineData("https://sns.amazonaws.com.example/?Token=two", false)]
    public async Task The_newsroom_shows_only_the_confirmation_link_of_Amazon(string url, bool isShown)
    {
        await ApiCall.SendAsync(
            Site,
            "POST /_account/reports/ses",
            new { Type = "SubscriptionConfirmation", SubscribeURL = url },
            Authorize(MailSite.WebhookSecret)
        );
        Assert.Equal(isShown, (await Letter.Desk.GetPageAsync(TestNewsletter.Url)).Contains(url));
    }

    private static string Authorize(string secret) =>
        "Authorization: Basic " + Convert.ToBase64String(Encoding.UTF8.GetBytes("reports:" + secret));

    private Task<TestStory.Reply> PostAsync(
        string provider,
        string fields,
        string secret = MailSite.WebhookSecret,
        DateTimeOffset? time = null
    )
    {
        var json = "{" + fields.Replace('\'', '"').Replace("ADA", Letter.GetAddress("Ada")) + "}";
        var timestamp = $"{(time ?? Site.Now).ToUnixTimeSeconds()}";
        var signature = HMACSHA256.HashData(
            Encoding.UTF8.GetBytes(secret),
            Encoding.UTF8.GetBytes(timestamp + Letter.Id)
        );
        var body = provider switch
        {
            "ses" => new JsonObject { ["Type"] = "Notification", ["Message"] = json },
            "mailgun" => new JsonObject
            {
                ["signature"] = new JsonObject
                {
                    ["timestamp"] = timestamp,
                    ["token"] = Letter.Id,
                    ["signature"] = Convert.ToHexStringLower(signature),
                },
                ["event-data"] = JsonNode.Parse(json),
            },
            _ => JsonNode.Parse(json),
        };
        return ApiCall.SendAsync(Site, "POST /_account/reports/" + provider, body, Authorize(secret));
    }
}
