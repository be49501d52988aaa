using Broadsheet.Tests.EndToEnd.Mail;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Newsletters;
using Broadsheet.Tests.EndToEnd.Paywalls;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Upgrades;

/// <summary>A member who signed in before an upgrade, and subscribers who get an issue at each of its steps.</summary>
internal sealed class UpgradeAudience(
    TestSite site,
    ScriptedRelay relay,
    TestNewsletter letter,
    TestMember member,
    PaidStory paid
) : IDisposable
{
    private const int Subscribers = 3;

    private readonly List<string> subjects = [];

    public static async Task<UpgradeAudience> CreateAsync(DistributedSite site, ScriptedRelay relay)
    {
        await MemberSite.AddOffersAsync(site);
        var letter = await TestNewsletter.CreateAsync(site);
        // A gateway that stops may close an idle connection just as a form is sent (RFC 9112, section 9.5). Browsers
        // then send it again, but HttpClient does not.
        letter.Desk.Http.DefaultRequestHeaders.ConnectionClose = true;
        await letter.AddReadersAsync(Subscribers);
        var member = await TestMember.CreateAsync(site, relay, MemberSite.Tier);
        return new(site, relay, letter, member, await PaidStory.PublishAsync(site));
    }

    public async Task SendIssueAsync()
    {
        var headline = $"Issue {subjects.Count + 1}";
        var story = await letter.PublishAsync(new { headline });
        await site.WaitForPathAsync(story.Id);
        Assert.Equal(302, await letter.OrderAsync(story));
        subjects.Add(headline);
    }

    /// <summary>The member is still signed in, the paywall holds, and each subscriber has each issue once.</summary>
    public async Task CheckAsync()
    {
        Assert.Contains(member.Email, await member.Browser.GetPageAsync("/_account/me"));
        Assert.Contains(paid.Word, await member.Browser.GetPageAsync(paid.Path));
        Assert.DoesNotContain(paid.Word, await site.Reader.GetStringAsync(paid.Path));
        for (var number = 0; number < Subscribers; number++)
        {
            var address = letter.GetAddress(number);
            await Poll.UntilAsync($"{subjects.Count} issues at {address}", () =>
                Task.FromResult(relay.ListTo(address).Count >= subjects.Count)
            );
            Assert.Equal(subjects, relay.ListTo(address).Select(mail => mail.Subject));
        }
    }

    /// <inheritdoc />
    public void Dispose()
    {
        member.Dispose();
        letter.Dispose();
    }
}
