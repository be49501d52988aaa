using Broadsheet.Client.Models;

namespace Broadsheet.Tests.KiotaClient;

/// <summary>
/// Pages through every list. <c>GeneratedClientTests</c> fills the lists, and compares the output with the description.
/// </summary>
internal static class ListTour
{
    public static async Task RunAsync(SiteConnection site)
    {
        var api = site.Client.Api;
        var pager = new ListPager(site);
        var articleId = SiteConnection.ReadVariable("BROADSHEET_ARTICLE");
        var draftId = SiteConnection.ReadVariable("BROADSHEET_DRAFT");
        var importId = SiteConnection.ReadVariable("BROADSHEET_IMPORT");
        var sendingId = SiteConnection.ReadVariable("BROADSHEET_SENDING");
        var webhookId = SiteConnection.ReadVariable("BROADSHEET_WEBHOOK");
        var wireId = SiteConnection.ReadVariable("BROADSHEET_WIRE");
        var member = new MemberAddress { Email = SiteConnection.ReadVariable("BROADSHEET_MEMBER") };

        await pager.CheckAsync(
            limit => api.Articles.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Articles.WithUrl(url).GetAsync(),
            page => page.Articles?.Select(entry => entry.Id)
        );
        await pager.CheckAsync(
            limit => api.Articles[articleId].Plans.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Articles[articleId].Plans.WithUrl(url).GetAsync(),
            page => page.Select(entry => entry.Id)
        );
        await pager.CheckAsync(
            limit => api.Articles[articleId].Posts.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Articles[articleId].Posts.WithUrl(url).GetAsync(),
            page => page.Posts?.Select(entry => entry.Id)
        );
        await pager.CheckAsync(
            limit => api.Articles[wireId].Proposals.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Articles[wireId].Proposals.WithUrl(url).GetAsync(),
            page => page.Select(entry => entry.Id)
        );
        await pager.CheckAsync(
            limit => api.Articles[articleId].Versions.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Articles[articleId].Versions.WithUrl(url).GetAsync(),
            page => page.Select(entry => entry.Version)
        );
        await pager.CheckAsync(
            limit => api.Audit.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Audit.WithUrl(url).GetAsync(),
            page => page.Entries?.Select(entry => entry.Id),
            wholeLimit: 500
        );
        await pager.CheckAsync(
            limit => api.Comments.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Comments.WithUrl(url).GetAsync(),
            page => page.Items?.Select(entry => entry.Id)
        );
        await pager.CheckAsync(
            limit => api.Comments.Bans.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Comments.Bans.WithUrl(url).GetAsync(),
            page => page.Select(entry => entry.Id)
        );
        await pager.CheckAsync(
            limit => api.Comments.Messages.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Comments.Messages.WithUrl(url).GetAsync(),
            page => page.Items?.Select(entry => entry.Id)
        );
        await pager.CheckAsync(
            limit => api.Drafts.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Drafts.WithUrl(url).GetAsync(),
            page => page.Drafts?.Select(entry => entry.Id)
        );
        await pager.CheckAsync(
            limit => api.Drafts[draftId].Versions.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Drafts[draftId].Versions.WithUrl(url).GetAsync(),
            page => page.Versions?.Select(entry => entry.Version)
        );
        await pager.CheckAsync(
            limit => api.Failed.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Failed.WithUrl(url).GetAsync(),
            page => page.Select(entry => entry.Id)
        );
        await pager.CheckAsync(
            limit => api.Imports.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Imports.WithUrl(url).GetAsync(),
            page => page.Imports?.Select(entry => entry.Id)
        );
        await pager.CheckAsync(
            limit => api.Imports[importId].Media.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Imports[importId].Media.WithUrl(url).GetAsync(),
            page => page.Files?.Select(entry => entry.Id)
        );
        await pager.CheckAsync(
            limit => api.Imports[importId].Report.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Imports[importId].Report.WithUrl(url).GetAsync(),
            page => page.Notes?.Select(entry => (entry.Title, entry.Text))
        );
        await pager.CheckAsync(
            limit => api.Keys.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Keys.WithUrl(url).GetAsync(),
            page => page.Select(entry => entry.Id)
        );
        await pager.CheckAsync(
            limit => api.Media.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Media.WithUrl(url).GetAsync(),
            page => page.Items?.Select(entry => entry.Id)
        );
        var uses = api.Media[SiteConnection.ReadVariable("BROADSHEET_PICTURE")].Uses;
        await pager.CheckAsync(
            limit => uses.GetAsync(request => request.QueryParameters.Limit = limit),
            url => uses.WithUrl(url).GetAsync(),
            page => page.Articles?.Select(entry => entry.ArticleId)
        );
        await pager.CheckAsync(
            limit => api.Members.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Members.WithUrl(url).GetAsync(),
            page => page.Members?.Select(entry => entry.Id)
        );
        await pager.CheckAsync(
            limit => api.Members.Search.PostAsync(member, request => request.QueryParameters.Limit = limit),
            url => api.Members.Search.WithUrl(url).PostAsync(member),
            page => page.Select(entry => entry.Id)
        );
        await pager.CheckAsync(
            limit => api.Mirrors.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Mirrors.WithUrl(url).GetAsync(),
            page => page.Select(entry => entry.Host)
        );
        await pager.CheckAsync(
            limit => api.People.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.People.WithUrl(url).GetAsync(),
            page => page.People?.Select(entry => entry.Id)
        );
        await pager.CheckAsync(
            limit => api.Recordings.Conversions.Held.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Recordings.Conversions.Held.WithUrl(url).GetAsync(),
            page => page.Select(entry => entry.Id)
        );
        await pager.CheckAsync(
            limit => api.Search.GetAsync(request => request.QueryParameters = new() { Q = "harbour", Limit = limit }),
            url => api.Search.WithUrl(url).GetAsync(),
            page => page.Hits?.Select(entry => entry.Id)
        );
        await pager.CheckAsync(
            limit => api.Sendings.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Sendings.WithUrl(url).GetAsync(),
            page => page.Select(entry => entry.Id)
        );
        await pager.CheckAsync(
            limit => api.Sendings[sendingId].GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Sendings[sendingId].WithUrl(url).GetAsync(),
            page => page.Failures?.Select(entry => entry.Email)
        );
        await pager.CheckAsync(
            limit => api.Site.Authors.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Site.Authors.WithUrl(url).GetAsync(),
            page => page.Items?.Select(entry => entry.Id)
        );
        await pager.CheckAsync(
            limit => api.Site.Fronts.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Site.Fronts.WithUrl(url).GetAsync(),
            page => page.Fronts?.Select(entry => entry.Id)
        );
        await pager.CheckAsync(
            limit => api.Site.Languages.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Site.Languages.WithUrl(url).GetAsync(),
            page => page.Select(entry => entry.Language)
        );
        await pager.CheckAsync(
            limit => api.Site.Pages.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Site.Pages.WithUrl(url).GetAsync(),
            page => page.Pages?.Select(entry => entry.Id)
        );
        await pager.CheckAsync(
            limit => api.Site.Redirects.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Site.Redirects.WithUrl(url).GetAsync(),
            page => page.Redirects?.Select(entry => entry.Id)
        );
        await pager.CheckAsync(
            limit => api.Site.Sections.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Site.Sections.WithUrl(url).GetAsync(),
            page => page.Items?.Select(entry => entry.Id)
        );
        await pager.CheckAsync(
            limit => api.Site.Settings.Versions.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Site.Settings.Versions.WithUrl(url).GetAsync(),
            page => page.Select(entry => entry.Version)
        );
        await pager.CheckAsync(
            limit => api.Site.Sponsors.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Site.Sponsors.WithUrl(url).GetAsync(),
            page => page.Select(entry => entry.Sponsor?.Id)
        );
        await pager.CheckAsync(
            limit => api.Site.Themes.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Site.Themes.WithUrl(url).GetAsync(),
            page => page.Select(entry => entry.Id)
        );
        await pager.CheckAsync(
            limit => api.Site.Topics.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Site.Topics.WithUrl(url).GetAsync(),
            page => page.Items?.Select(entry => entry.Id)
        );
        await pager.CheckAsync(
            limit => api.Social.Accounts.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Social.Accounts.WithUrl(url).GetAsync(),
            page => page.Select(entry => entry.Id)
        );
        await pager.CheckAsync(
            limit => api.Social.Articles[articleId].GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Social.Articles[articleId].WithUrl(url).GetAsync(),
            page => page.Select(entry => entry.Account)
        );
        await pager.CheckAsync(
            limit => api.Sources.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Sources.WithUrl(url).GetAsync(),
            page => page.Select(entry => entry.Id)
        );
        await pager.CheckAsync(
            limit => api.Status.Processes.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Status.Processes.WithUrl(url).GetAsync(),
            page => page.Select(entry => entry.Process)
        );
        await pager.CheckAsync(
            limit => api.Subscribers.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Subscribers.WithUrl(url).GetAsync(),
            page => page.Subscribers?.Select(entry => entry.Id)
        );
        await pager.CheckAsync(
            limit => api.Webhooks.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Webhooks.WithUrl(url).GetAsync(),
            page => page.Select(entry => entry.Id)
        );
        await pager.CheckAsync(
            limit => api.Webhooks[webhookId].Messages.GetAsync(request => request.QueryParameters.Limit = limit),
            url => api.Webhooks[webhookId].Messages.WithUrl(url).GetAsync(),
            page => page.Select(entry => entry.Id)
        );
    }
}
