using Broadsheet.Api;
using Broadsheet.Api.Retries;
using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Outside;
using Broadsheet.Social.Sending;
using Broadsheet.Web;

namespace Broadsheet.Social.Desk;

/// <summary>The endpoints of social accounts and posts.</summary>
internal static class SocialApi
{
    private const string Json = "application/json";

    private static readonly ApiParameter TestWriting = new(
        "testWriting",
        "With true, a Mastodon token that may not post or upload gets 422. Nothing is posted."
    );

    public static void MapSocialAccounts(this RouteGroupBuilder api)
    {
        api.MapGet("/social/accounts", (AccountDesk desk, CancellationToken cancellation) =>
                desk.ListAsync(cancellation)
            )
            .Paged(new HostPaging())
            .WithSummary("List the social accounts")
            .WithDescription("Tokens are never shown. `attention` lists the articles whose posts need a person.");
        api.MapPost("/social/accounts", (HttpRequest request, AccountDesk desk) => SaveAsync(null, request, desk))
            .Audit("social.saved", (SocialAccountReport account) => account.Name)
            .Accepts<SocialAccountOrder>(Json)
            .WithMetadata(TestWriting)
            .WithSummary("Connect a social account, after checking its token")
            .WithDescription(
                "The site asks the network whose token it is, and responds with 422 if that fails. An account that is "
                    + "connected already gets 409."
            )
            .Produces<SocialAccountReport>()
            .ProducesProblem(400)
            .ProducesProblem(409)
            .ProducesProblem(422);
        api.MapPut("/social/accounts/{id}", (string id, HttpRequest request, AccountDesk desk) =>
                SaveAsync(id, request, desk)
            )
            .AllowDiskReserve()
            .Audit("social.saved", (SocialAccountReport account) => account.Name)
            .Accepts<SocialAccountOrder>(Json)
            .WithMetadata(TestWriting)
            .WithSummary("Replace the settings of a social account, and optionally its token")
            .WithDescription(
                "Without `token` the stored one stays, and with only `token` the settings stay. A token that the "
                    + "network rejects gets 422, and one of another account 400."
            )
            .Produces<SocialAccountReport>()
            .ProducesProblem(400)
            .ProducesProblem(404)
            .ProducesProblem(422);
        api.MapDelete("/social/accounts/{id}", async (string id, AccountDesk desk) =>
                Respond(await desk.DisconnectAsync(id, default))
            )
            .Audit("social.removed")
            .WithSummary("Disconnect a social account; its posts stay")
            .WithDescription("Its token is deleted, so the site can no longer send or delete posts there.")
            .Produces<SocialAccountReport>()
            .ProducesProblem(404);
    }

    public static void MapSocialPosts(this RouteGroupBuilder api)
    {
        var article = api.MapGroup("/social/articles/{id}").ProducesProblem(404);
        article
            .MapGet("", ListAsync)
            .Paged(new HostPaging(Key: "account"))
            .WithSummary("List an article's social posts")
            .WithDescription(
                "Each entry is the post on one account, with its state and the `actions` that it allows now. The "
                    + "article need not be published yet."
            )
            .Produces<List<SocialPostReport>>();
        article
            .MapPost("/preview", PreviewAsync)
            .ChangesNothing()
            .AllowDiskReserve()
            .Accepts<Article>(Json)
            .WithSummary("List the social posts that the article of a preview would get")
            .WithDescription(
                "Send the `article` from a response of `POST /api/preview`. Nothing is stored or posted. It shows the "
                    + "editors' texts, so the key also needs the scope `read`."
            )
            .Produces<List<SocialPostReport>>()
            .ProducesProblem(400);
        article
            .MapPatch("", ChooseAsync)
            .AllowDiskReserve()
            .Accepts<SocialChoice[]>(Json)
            .AuditNotedActs()
            .WithSummary("Choose the accounts and texts of an article's posts, also before sending the article")
            .WithDescription(
                "Accounts that you leave out follow their mode. Choosing an account for an article that is already out "
                    + "posts it at once. A text that is too long for its network gets 400, and a post that has been "
                    + "sent 409. An automatic account posts within seconds, so store your choices before you publish. "
                    + "`POST /api/preview` returns the future `article.id` of an article with a `guid`."
            )
            .WithMetadata(
                new ApiParameter("dryRun", "With `true`, the choices are only checked. By default they are stored.")
            )
            .Produces(204)
            .ProducesProblem(400)
            .ProducesProblem(409);
        article
            .MapPost("/posts/{account}", OrderAsync)
            .RunsAtMostOnce()
            .AllowDiskReserve()
            .Accepts<SocialOrder>(Json)
            .AuditNotedActs()
            .WithSummary("Send, replace or delete a social post, or settle an unknown outcome")
            .WithDescription(
                "The action must be among the post's `actions`, or the response is 409. It runs in the background, and "
                    + "the article's list of posts shows the outcome. If an attempt was interrupted, a repetition with "
                    + "the same `Idempotency-Key` gets 409."
            )
            .Produces(202)
            .ProducesProblem(400)
            .ProducesProblem(409);
    }

    private static async Task<IResult> SaveAsync(string? id, HttpRequest request, AccountDesk desk)
    {
        var order = await RequestBody.ReadJsonAsync<SocialAccountOrder>(request);
        var testsWriting = bool.TryParse(request.Query[TestWriting.Name], out var isSet) && isSet;
        return Respond(
            order.Ok
                ? await desk.SaveAsync(id, order.Value, testsWriting, request.HttpContext.RequestAborted)
                : order.Problem
        );
    }

    private static async Task<IResult> ListAsync(string id, HttpRequest request, PostDesk desk, PostReporter reporter)
    {
        var cancellation = request.HttpContext.RequestAborted;
        var target = await desk.FindAsync(id, RequestActor.GetSections(request), cancellation);
        return target.Ok
            ? Results.Ok(await reporter.ListAsync(target.Value, null, cancellation))
            : target.Problem.ToHttpResult();
    }

    private static Task<IResult> PreviewAsync(string id, HttpRequest request, PostDesk desk, PostReporter reporter) =>
        HandleAsync<Article>(id, request, desk, async (target, article) =>
        {
            if (!RequestActor.MayRead(request))
                return new Problem(
                    "This shows the editors' texts, so it needs the scope read too.",
                    403
                ).ToHttpResult();
            if (article is not { Language: not null, Section: [_, ..] } || article.Section.Any(string.IsNullOrEmpty))
                return new Problem("Send the field article of a response of POST /api/preview.").ToHttpResult();
            return Results.Ok(await reporter.ListAsync(target, article, request.HttpContext.RequestAborted));
        });

    private static Task<IResult> ChooseAsync(string id, bool? dryRun, HttpRequest request, PostDesk desk) =>
        HandleAsync<SocialChoice[]>(id, request, desk, async (target, choices) =>
        {
            if (await desk.ChooseAsync(target, choices, dryRun == true) is { } problem)
                return problem.ToHttpResult();
            if (dryRun != true)
                ApiAudit.Note(request, "social.chosen", target.Id);
            return Results.NoContent();
        });

    private static Task<IResult> OrderAsync(string id, string account, HttpRequest request, PostDesk desk) =>
        HandleAsync<SocialOrder>(id, request, desk, async (target, order) =>
        {
            if (await desk.OrderAsync(target, account, order) is { } problem)
                return problem.ToHttpResult();
            ApiAudit.Note(request, "social." + order.Action, target.Id);
            var network = target.Accounts.Single(one => one.Id == account).Network;
            request
                .HttpContext.RequestServices.GetRequiredKeyedService<OutsideMonitor>(NetworkJob.GetName(network))
                .Wake();
            return Results.Accepted();
        });

    private static async Task<IResult> HandleAsync<T>(
        string id,
        HttpRequest request,
        PostDesk desk,
        Func<PostTarget, T, Task<IResult>> handle
    )
        where T : class
    {
        var target = await desk.FindAsync(id, RequestActor.GetSections(request), request.HttpContext.RequestAborted);
        if (!target.Ok)
            return target.Problem.ToHttpResult();
        var body = await RequestBody.ReadJsonAsync<T>(request);
        return body.Ok ? await handle(target.Value, body.Value) : body.Problem.ToHttpResult();
    }

    private static IResult Respond(Result<SocialAccountReport> result) =>
        result.Ok ? Results.Ok(result.Value) : result.Problem.ToHttpResult();
}
