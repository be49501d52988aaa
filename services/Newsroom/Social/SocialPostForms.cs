using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;
using Broadsheet.Site.Social;

namespace Broadsheet.Newsroom.Social;

/// <summary>
/// The page of an article's social posts. It also serves an erased article, whose posts may need a person.
/// </summary>
internal sealed class SocialPostForms(IngestionClient api, AuditLog audit, Actor actor)
{
    public static string GetUrl(string id) => $"/newsroom/articles/{Uri.EscapeDataString(id)}/social";

    public static void Map(RouteGroupBuilder pages)
    {
        var group = pages.MapGroup("/articles/{id}/social").Require(Permissions.Publish);
        group.MapGet("", (string id, string? done, SocialPostForms forms) => forms.ShowAsync(id, done));
        group
            .MapPost("", (string id, IFormCollection form, SocialPostForms forms) => forms.SaveAsync(id, form))
            .AllowDiskReserve();
    }

    private async Task<IResult> ShowAsync(string id, string? done, Problem? problem = null, SocialChoice? typed = null)
    {
        var posts = await api.Social.ListPostsAsync(id);
        if (!posts.Ok)
            return PageResults.Error(posts.Problem);
        return PageResults.RenderForm<SocialPostsPage>(
            new
            {
                ArticleId = id,
                Posts = posts.Value,
                done,
                typed,
            },
            problem
        );
    }

    private async Task<IResult> SaveAsync(string id, IFormCollection form)
    {
        var choice = new SocialChoice(
            form.GetText("account"),
            bool.TryParse(form.GetText("isChosen"), out var isChosen) ? isChosen : null,
            form["text"]
        );
        var hasAction = Enum.TryParse<SocialAction>(form.GetText("do"), out var action);
        var savesText = !hasAction || action is SocialAction.Send or SocialAction.Replace;
        var problem = savesText ? await api.Social.ChooseAsync(id, [choice]) : null;
        if (hasAction)
            problem ??= await api.Social.OrderAsync(id, choice.Account, new(action, form.GetText("url")));
        if (problem is not null)
            return await ShowAsync(id, null, problem, choice);
        await audit.RecordAsync(actor, hasAction ? "social." + action : "social.chosen", id, GetUrl(id));
        return Results.Redirect(GetUrl(id) + "?done=socialOrdered");
    }
}
