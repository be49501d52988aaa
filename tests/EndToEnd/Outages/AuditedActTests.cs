using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Outages;

/// <summary>The audit log names what was acted on, and misses no act that an outage interrupts.</summary>
public sealed class AuditedActTests(FaultySite site) : IClassFixture<FaultySite>
{
    private static readonly TimeSpan PastLeases = TimeSpan.FromMinutes(2);

    [Theory]
    [InlineData("""POST /api/keys {"label":"{old}","scopes":["read"]}""", "key.added")]
    [InlineData("DELETE /api/keys/{key}", "key.removed")]
    [InlineData("""POST /api/webhooks {"label":"{old}","address":"{feeds}"}""", "webhook.added")]
    [InlineData("DELETE /api/webhooks/{webhook}", "webhook.removed", "127.0.0.1")]
    [InlineData("DELETE /api/sources/{source}", "source.removed")]
    [InlineData("DELETE /api/site/sponsors/{sponsor}", "sponsor.deleted")]
    [InlineData("DELETE /api/site/redirects/{redirect}", "redirect.deleted")]
    [InlineData("DELETE /api/site/themes/{theme}", "theme.deleted", "Harbour 1")]
    [InlineData("POST /newsroom/settings/themes/delete id={theme}", "theme.deleted", "Harbour 1")]
    public async Task An_entry_names_its_object_in_words_and_is_not_doubled_later(
        string write,
        string action,
        string name = "{old}"
    )
    {
        var run = await PrepareAsync(write, "has /api/audit?limit=1 " + name);
        var trail = await AuditTrail.StartAsync(site);

        await run.SendAsync(_ => CallFault.None);
        await site.AdvanceAsync(PastLeases);

        Assert.Equal(action, Assert.Single(await trail.ListAsync()).Action);
        Assert.Null(await run.FindMissingEffectAsync());
    }

    [Fact]
    public async Task The_page_shows_the_headline_of_an_article_that_a_key_has_killed()
    {
        var run = await PrepareAsync(
            """POST /api/articles/{story}/kill {"reason":"Wrong"}""",
            "has /newsroom/audit {old}"
        );

        await run.SendAsync(_ => CallFault.None);

        Assert.Null(await run.FindMissingEffectAsync());
    }

    [Fact]
    public async Task A_kill_whose_response_is_lost_is_logged_as_interrupted()
    {
        var run = await PrepareAsync(
            "POST /newsroom/articles/{story}/kill seen={seen}&kind=Legal&reason=Wrong&confirm=on",
            "has /api/articles/{story} killed"
        );
        var trail = await AuditTrail.StartAsync(site);

        await run.SendAsync(call => call.EndsWith("/kill") ? CallFault.LostResponse : CallFault.None);
        await site.AdvanceAsync(PastLeases);

        Assert.Null(await run.FindMissingEffectAsync());
        var entry = Assert.Single(await trail.ListAsync());
        Assert.Equal(
            ("request.interrupted", run.Request[..run.Request.LastIndexOf(' ')]),
            (entry.Action, entry.Subject)
        );
    }

    [Theory]
    [InlineData("POST /api/articles/{killed}/erase", 1)]
    [InlineData("POST /newsroom/articles/{killed}/erase confirm=on", 2)]
    public async Task An_erasure_that_stops_after_its_lookup_finishes_by_itself_with_one_entry(
        string write,
        int lookups
    )
    {
        for (var cut = lookups; ; cut++)
        {
            var run = await PrepareAsync(write, "lacks /api/articles/{killed} {old}");
            var trail = await AuditTrail.StartAsync(site);
            var calls = 0;

            await run.SendAsync(_ => calls++ == cut ? CallFault.LostRequest : CallFault.None);
            await site.AdvanceAsync(PastLeases);

            Assert.Null(await run.FindMissingEffectAsync());
            Assert.Equal("article.erased", Assert.Single(await trail.ListAsync()).Action);
            if (calls <= cut)
            {
                Assert.True(cut > lookups, "No call has failed.");
                return;
            }
        }
    }

    private async Task<WriteRun> PrepareAsync(string write, string effect)
    {
        var owner = await site.GetOwnerAsync();
        // Entries of earlier tests must not come late.
        await site.AdvanceAsync(PastLeases);
        var run = new WriteRun(site, owner, new(write, [effect]));
        await run.PrepareAsync();
        return run;
    }
}
