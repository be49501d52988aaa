using Broadsheet.Client.Models;
using Xunit;

namespace Broadsheet.Tests.KiotaClient;

/// <summary>Takes a story from its draft to the kill. <c>story.ts</c> has the same steps.</summary>
internal static class Story
{
    public static async Task RunAsync(SiteConnection site)
    {
        var draftId = await WriteDraftAsync(site);
        var articleId = await PublishAsync(site, draftId);
        await CorrectAsync(site, articleId);
        await ScheduleChangeAsync(site, articleId);
        await KillAsync(site, articleId);
        await SubmitWithoutDraftAsync(site);
    }

    private static async Task<string> WriteDraftAsync(SiteConnection site)
    {
        var created = await site.Client.Api.Drafts.PostAsync(new() { Article = new() { Headline = "Tunnel closes" } });
        Assert.NotNull(created?.Id);
        var draft = site.Client.Api.Drafts[created.Id];
        var check = await draft.Check.GetAsync();
        Assert.Contains(check?.Checklist ?? [], item => item is { Target: "body", IsRequired: true });

        var article = (await draft.GetAsync())?.Article;
        var tag = ReadTag(site);
        Assert.NotNull(article);
        article.Body = $"<p>It closes on Monday. {Guid.NewGuid()}</p>";
        article.Topics = ["Traffic"];
        Assert.Equal(["Traffic"], (await SaveAsync())?.Article?.Topics);
        // The same ETag does not serve twice.
        Assert.Equal(412, (await Assert.ThrowsAsync<ProblemDetails>(SaveAsync)).Status);
        return created.Id;

        Task<Draft?> SaveAsync() => draft.Article.PutAsync(article, request => request.Headers.Add("If-Match", tag));
    }

    private static async Task<string> PublishAsync(SiteConnection site, string draftId)
    {
        var draft = site.Client.Api.Drafts[draftId];
        var comment = new NewComment
        {
            Id = Guid.NewGuid().ToString(),
            Text = "Which Monday?",
            Quote = "Monday",
        };
        var discussed = await draft.Comments.PostAsync(comment);
        Assert.Equal(comment.Text, Assert.Single(discussed?.Comments ?? []).Text);

        var check = await draft.Check.GetAsync();
        Assert.NotNull(check?.Checklist);
        Assert.DoesNotContain(check.Checklist, item => item.IsRequired == true);
        var report = await draft.Publish.PostAsync(new() { Version = check.Version });
        Assert.NotNull(report?.ArticleId);
        return report.ArticleId;
    }

    private static async Task CorrectAsync(SiteConnection site, string articleId)
    {
        var article = site.Client.Api.Articles[articleId];
        var published = await article.GetAsync();
        var tag = ReadTag(site);
        Assert.Equal(("published", "Tunnel closes"), (published?.State, published?.Article?.Headline));

        var note = new NoteRequest { Kind = ArticleNoteKind.Correction, Text = "It is Tuesday." };
        var corrected = await article.Notes.PostAsync(note, request => request.Headers.Add("If-Match", tag));
        var stored = Assert.Single(corrected?.Article?.Notes ?? []);
        Assert.Equal((note.Kind, note.Text), (stored.Kind, stored.Text));
    }

    private static async Task ScheduleChangeAsync(SiteConnection site, string articleId)
    {
        var plans = site.Client.Api.Articles[articleId].Plans;
        var late = new PlanRequest { Urgency = 1, Time = DateTimeOffset.UtcNow.AddDays(-1) };
        var error = await Assert.ThrowsAsync<ProblemDetails>(() => plans.PostAsync(late));
        Assert.Equal((400, "timePassed", "time"), (error.Status, error.Code, error.Field));

        var time = new DateTimeOffset(DateTime.UtcNow.Date.AddDays(2));
        var accepted = await plans.PostAsync(new() { Headline = "Tunnel opens", Time = time });
        var listed = Assert.Single(await plans.GetAsync() ?? []);
        Assert.Equal((accepted?.Plan, "Tunnel opens", time), (listed.Id, listed.Headline, listed.Time));
    }

    private static async Task KillAsync(SiteConnection site, string articleId)
    {
        var article = site.Client.Api.Articles[articleId];
        await article.Kill.PostAsync(new() { Kind = KillKind.Legal, Reason = "A court order" });
        var killed = await article.GetAsync();
        Assert.Equal(("killed", KillKind.Legal), (killed?.State, killed?.Kill?.Kind));
    }

    // Kiota gives an operation one result type. It must have the id both with 202 and, after If-Match, with 200.
    private static async Task SubmitWithoutDraftAsync(SiteConnection site)
    {
        var articles = site.Client.Api.Articles;
        var article = new ArticleRequest
        {
            Guid = Guid.NewGuid().ToString(),
            Headline = "Lock closes",
            Body = $"<p>{Guid.NewGuid()}</p>",
        };
        var accepted = await articles.PostAsync(article);
        Assert.NotNull(accepted?.Id);
        Assert.Equal("Lock closes", (await articles[accepted.Id].GetAsync())?.Article?.Headline);

        var tag = ReadTag(site);
        article.Headline = "Lock opens";
        var stored = await articles.PostAsync(article, request => request.Headers.Add("If-Match", tag));
        Assert.Equal((accepted.Id, "Lock opens"), (stored?.Id, stored?.Article?.Headline));
    }

    private static string ReadTag(SiteConnection site)
    {
        var tag = site.FindHeader("ETag");
        Assert.NotNull(tag);
        return tag;
    }
}
