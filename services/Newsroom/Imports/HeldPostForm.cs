using System.Text.Json.Nodes;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Drafts;
using Broadsheet.Newsroom.Layout;

namespace Broadsheet.Newsroom.Imports;

/// <summary>Releases many imported posts that may have been paid, for the readers that an editor names.</summary>
internal sealed class HeldPostForm(
    IngestionClient api,
    DraftLists drafts,
    AuditLog audit,
    Actor actor,
    UiText text,
    TimeProvider time
)
{
    public const string Url = "/newsroom/held-posts";

    /// <summary>The choice of readers that restricts nothing. No tier has this id.</summary>
    public const string Everybody = "*";

    private const int MaxShown = 200;

    // Below the 30 s for which the gateway waits.
    private static readonly TimeSpan TimeLimit = TimeSpan.FromSeconds(15);

    public static void Map(IEndpointRouteBuilder pages)
    {
        pages
            .MapGet("/held-posts", (string? section, string? words, HeldPostForm form) =>
                form.ShowAsync(section, words)
            )
            .Require(Permissions.Publish);
        pages
            .MapPost("/held-posts", (IFormCollection fields, HeldPostForm form) => form.ReleaseAsync(fields))
            .Require(Permissions.Publish);
    }

    private async Task<IResult> ShowAsync(string? section, string? words, int? released = null, Problem? problem = null)
    {
        var posts = await ListAsync(section, words).Take(MaxShown + 1).ToListAsync();
        return PageResults.RenderForm<HeldPostsPage>(
            new
            {
                Posts = posts.Take(MaxShown).ToList(),
                HasMore = posts.Count > MaxShown,
                section,
                words,
                released,
            },
            problem
        );
    }

    private async Task<IResult> ReleaseAsync(IFormCollection fields)
    {
        string? section = fields["section"];
        string? words = fields["words"];
        var readers = fields["readers"].ToString();
        var isAll = fields.ContainsKey("all");
        var ids = fields["post"].ToHashSet();
        var isFilterNew =
            fields.ContainsKey("shownWords") && (fields["shownSection"] != section || fields["shownWords"] != words);
        if (isFilterNew)
            return await ShowAsync(section, words, problem: new Problem(text["held.newFilter"]));
        if (readers == "")
            return await ShowAsync(section, words, problem: new Problem(text["held.noReaders"]).At("readers"));
        if (!isAll && ids.Count == 0)
            return await ShowAsync(section, words, problem: new Problem(text["problem.chooseOne"]));
        var started = time.GetTimestamp();
        var released = 0;
        Problem? refusal = null;
        await foreach (var post in ListAsync(section, words).Where(post => isAll || ids.Contains(post.Id)))
        {
            if (time.GetElapsedTime(started) > TimeLimit)
                break;
            if (await ReleaseAsync(post, readers) is { } problem)
                refusal ??= problem;
            else
                released++;
        }
        return await ShowAsync(section, words, released, refusal);
    }

    private async Task<Problem?> ReleaseAsync(ListedArticle post, string readers)
    {
        if (await drafts.FindWireEditAsync(post.Id, false) is { } draft)
            return new Problem(text["inbox.beingEdited", draft.ChangedBy], StatusCodes.Status409Conflict);
        var changes = readers == Everybody ? null : new JsonObject { ["restrictedTo"] = new JsonArray(readers) };
        if ((await api.Articles.ReleaseAsync(post.Id, null, null, changes)).Problem is { } problem)
            return problem;
        await audit.RecordAsync(actor, "inbox.published", post.Headline, $"/newsroom/articles/{post.Id}");
        return null;
    }

    // Items that wait for any other reason need to be read one by one, in the inbox.
    private async IAsyncEnumerable<ListedArticle> ListAsync(string? section, string? words)
    {
        var query = new ArticleListQuery(MaxShown, ArticleStates.Review)
        {
            IsOldestFirst = true,
            Section = section,
            Text = words,
        };
        do
        {
            var page = await api.Articles.ListAsync(query).RequireAsync();
            foreach (var post in page.Articles.Where(item => PaidPostHold.IsOnlyReason(item.Reasons)))
                yield return post;
            query = query with { After = page.Next };
        } while (query.After is not null);
    }
}
