using AngleSharp.Html.Parser;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Urls;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Newsletters;

/// <summary>The newsroom knows whom a mail will reach, and who has joined.</summary>
public sealed class RecipientTests(MailSite site) : MailTestBase(site), IClassFixture<MailSite>
{
    [Fact]
    public async Task The_form_preselects_the_newsletter_of_the_article_s_language_and_counts_its_recipients()
    {
        await Letter.AddReadersAsync(2);
        var persian = new
        {
            id = Letter.Id,
            name = "Peyk",
            language = "fa",
        };
        var newsletters = new object[] { new { id = "brief", name = "Brief" }, persian };
        await Site.CallAsync(
            200,
            "PATCH /api/site/settings",
            new { editions = new[] { new { language = "fa" } }, newsletters }
        );
        var story = await Letter.PublishAsync(new { language = "fa" });
        await Site.AdvanceAsync(TimeSpan.FromMinutes(2));

        var page = await Letter.Desk.GetPageAsync($"{TestNewsletter.Url}/send?article={story.Id}");

        Assert.Equal(
            "Peyk · Subscribers: 2",
            new HtmlParser().ParseDocument(page).QuerySelector("[name=newsletter] [selected]")?.TextContent
        );
    }

    [Fact]
    public async Task Somebody_who_joins_and_leaves_counts_as_both()
    {
        await using var own = new MailSite();
        await own.InitializeAsync();
        using var letter = await TestNewsletter.CreateAsync(own);
        using var visitor = new NewsroomClient(own.Address);
        await letter.AddReadersAsync(3);
        await letter.SendAsync();
        var link = TestNewsletter.FindLink(own.Relay.ListTo(letter.GetAddress(0))[0], "unsubscribe");
        using var left = await visitor.PostFormAsync(link, ("List-Unsubscribe", "One-Click"));
        await own.AdvanceAsync(TimeSpan.FromMinutes(2));

        var page = new HtmlParser().ParseDocument(await letter.Desk.GetPageAsync(TestNewsletter.Url + "/readers"));

        var charts = page.QuerySelectorAll(".chart").Select(chart => chart.GetAttribute("aria-label")).ToList();
        Assert.Contains("The most were 3,", charts[0]);
        Assert.Contains("The most were 1,", charts[1]);
    }
}
